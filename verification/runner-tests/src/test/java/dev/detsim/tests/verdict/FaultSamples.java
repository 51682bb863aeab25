package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plain tests that expect success. Each drives one of the {@link FaultPrograms}. */
@SuppressWarnings("FutureReturnValueIgnored")
final class FaultSamples {
    /** Starts a server that greets one client and reads what it sends, and returns its port. */
    private static int server() throws IOException {
        var server = new ServerSocket(0);
        Thread.ofPlatform().daemon().start(() -> {
            try (server; Socket client = server.accept()) {
                client.getOutputStream().write("hello\n".getBytes(StandardCharsets.UTF_8));
                client.getInputStream().transferTo(OutputStream.nullOutputStream());
            } catch (IOException e) {
                // The client has gone.
            }
        });
        return server.getLocalPort();
    }

    @Test
    void crashesAtTheEnd() throws IOException {
        assertEquals("hello", FaultPrograms.greeting(server(), false));
    }

    @Test
    void correctGreeting() throws IOException {
        assertEquals("hello", FaultPrograms.greeting(server(), true));
    }

    @Test
    void spinsAtTheEnd() throws IOException {
        FaultPrograms.skipLine(server());
    }

    @Test
    void needsOneRead() throws IOException {
        assertEquals("hello", FaultPrograms.header(server(), false));
    }

    @Test
    void correctHeader() throws IOException {
        assertEquals("hello", FaultPrograms.header(server(), true));
    }

    @Test
    void outlastsItsTimeout() throws IOException {
        assertEquals('h', FaultPrograms.handshake(server()));
    }

    @Test
    void outlastsTheTimeoutOfItsHelper() throws Exception {
        assertEquals('h', FaultPrograms.handshakeAfterRace(server()));
    }

    @Test
    void correctWithoutTimeout() throws IOException {
        assertEquals('h', FaultPrograms.receive(server()));
    }

    @Test
    void blocksInAWrite() throws IOException {
        FaultPrograms.upload(server(), 1_000_000);
    }

    /** Such a write fits into the buffers, so it cannot block. */
    @Test
    void correctSmallUpload() throws IOException {
        FaultPrograms.upload(server(), 100);
    }

    @Simulation
    void leaksAfterALookup(Sim sim) throws IOException {
        sim.network().names().set("stub", "127.0.0.1");
        FaultPrograms.knock(server());
    }

    private static BlockingQueue<String> filledLater() {
        var queue = new LinkedBlockingQueue<String>();
        CompletableFuture.runAsync(() -> queue.add("a"), CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS));
        return queue;
    }

    @Test
    void losesAnInterrupt() {
        assertEquals("a", FaultPrograms.take(filledLater(), false));
    }

    @Test
    void correctInterrupt() {
        assertEquals("a", FaultPrograms.take(filledLater(), true));
    }

    @Test
    void crashesAfterATimeout() throws InterruptedException {
        assertEquals("a", FaultPrograms.poll(filledLater(), false));
    }

    @Test
    void correctTimeout() throws InterruptedException {
        assertEquals("a", FaultPrograms.poll(filledLater(), true));
    }

    private static void stream(boolean isCorrect) {
        var items = new ArrayList<String>();
        assertEquals("done", FaultPrograms.stream(item -> items.add(item), isCorrect).join());
    }

    @Test
    void futureNeverEnds() {
        stream(false);
    }

    @Test
    void correctStream() {
        stream(true);
    }

    private static void book(boolean isCorrect) throws SQLException {
        var database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:ledger");
        try (var connection = database.getConnection(); var sql = connection.createStatement()) {
            sql.execute("create table entries (cents int)");
            FaultPrograms.book(database, isCorrect);
        }
    }

    @Test
    void connectionStays() throws SQLException {
        book(false);
    }

    @Test
    void correctBooking() throws SQLException {
        book(true);
    }

    private static void begin(boolean isCorrect) throws SQLException {
        var database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:");
        FaultPrograms.begin(database, isCorrect).close();
    }

    @Test
    void transactionNeverBegins() throws SQLException {
        begin(false);
    }

    @Test
    void correctBeginning() throws SQLException {
        begin(true);
    }

    @Test
    void losesTheInterruptOfAChannel(@TempDir Path directory) throws IOException {
        FaultPrograms.append(directory.resolve("file"), false);
    }

    @Test
    void correctAppend(@TempDir Path directory) throws IOException {
        FaultPrograms.append(directory.resolve("file"), true);
    }

    /** The endless loop is the test's own. */
    @Test
    void correctWithALoopingTest() throws IOException {
        try (var socket = new Socket("localhost", server())) {
            for (int read = 0; read < 2;) {
                read += FaultPrograms.skipsByte(socket) ? 1 : 0;
            }
        }
    }

    private static void upload(Path file, boolean isCorrect) throws Exception {
        try (var server = new ServerSocket(0);
                var client = new Socket("localhost", server.getLocalPort());
                var accepted = server.accept()) {
            var serving = new FutureTask<>(() -> {
                FaultPrograms.serve(accepted, file, isCorrect);
                return null;
            });
            Thread.ofPlatform().start(serving);
            serving.get();
            assertEquals('+', client.getInputStream().read());
            assertEquals(1, file.toFile().length());
        }
    }

    @Test
    void answersTooEarly(@TempDir Path directory) throws Exception {
        upload(directory.resolve("file"), false);
    }

    @Test
    void correctAnswer(@TempDir Path directory) throws Exception {
        upload(directory.resolve("file"), true);
    }

    @Test
    void crashesOnAShortFile(@TempDir Path directory) throws IOException {
        assertEquals(0, FaultPrograms.load(Files.write(directory.resolve("file"), new byte[8]), false));
    }

    @Test
    void correctLoading(@TempDir Path directory) throws IOException {
        assertEquals(0, FaultPrograms.load(Files.write(directory.resolve("file"), new byte[8]), true));
    }
}
