package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.h2.jdbc.JdbcStatement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each injected fault gives the main code what the real event gives it on a plain JVM. */
class InjectedFaultsTest {
    private static final String MAIN = InjectedCalls.class.getName();

    /** Returns what a body returns in a run with a fault in one of the {@link InjectedCalls}. */
    private static <T> T injecting(String call, String method, String fault, Callable<T> body) {
        var plan = RunPlan.of(0);
        var settings = plan.settings().with(PlanSettings.Option.MAIN, MAIN).with(PlanSettings.Option.ERROR,
                call + " 1 in " + MAIN + "." + method + " with " + fault + " once");
        var results = new ArrayList<T>();
        assertThat(Worlds.run(RunOptions.of(plan.with(settings)), _ -> results.add(body.call())).failure()).isEmpty();
        return results.getFirst();
    }

    /** Reads from a peer that sends four bytes, or does something else first. */
    private static List<String> exchange(String peer) throws IOException {
        try (var server = new ServerSocket(0);
                var client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                var accepted = server.accept()) {
            switch (peer) {
                case "closes" -> accepted.shutdownOutput();
                case "sends" -> accepted.getOutputStream().write(new byte[4]);
                case "sends half" -> accepted.getOutputStream().write(new byte[2]);
                default -> client.setSoTimeout(2);
            }
            return List.of(InjectedCalls.read(client));
        }
    }

    @Test
    void aPeerThatClosesOrSendsAPart() throws IOException {
        assertThat(injecting("receive", "read", "CLOSED", () -> exchange("sends"))).isEqualTo(exchange("closes"))
                .containsExactly("-1");
        assertThat(injecting("receive", "read", "SHORT", () -> exchange("sends"))).isEqualTo(exchange("sends half"))
                .containsExactly("2");
    }

    private static List<String> readTwice() throws IOException {
        try (var server = new ServerSocket(0);
                var client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
                var accepted = server.accept()) {
            accepted.getOutputStream().write(new byte[4]);
            client.setSoTimeout(30_000);
            return List.of(InjectedCalls.read(client), InjectedCalls.read(client));
        }
    }

    @Test
    void aLateReplyComesAfterTheTimeoutAndASilentPeerSendsNone() throws IOException {
        String timeout = exchange("is silent").getFirst();
        assertThat(injecting("receive", "read", "LATE", InjectedFaultsTest::readTwice)).containsExactly(timeout, "4");
        assertThat(injecting("receive", "read", "SILENT", InjectedFaultsTest::readTwice)).containsExactly(timeout,
                timeout);
    }

    @Test
    void aMissingFileIsGoneAndAShortOneIsShort(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        String missing = InjectedCalls.load(file);
        Files.writeString(file, "abcd");
        assertThat(injecting("open", "load", "ENOENT", () -> List.of(InjectedCalls.load(file), Files.exists(file))))
                .isEqualTo(List.of(missing, false));
        assertThat(injecting("open", "load", "TRUNCATED", () -> List.of(InjectedCalls.load(file), Files.size(file))))
                .isEqualTo(List.of("ab", 2L));
        assertThat(injecting("open", "load", "EACCES", () -> InjectedCalls.load(file)))
                .isEqualTo("java.nio.file.AccessDeniedException: " + file);
        assertThat(file).hasContent("abcd");
    }

    @Test
    void anInterruptAndATimeout() throws InterruptedException {
        Thread.currentThread().interrupt();
        String interrupted = InjectedCalls.await(new CountDownLatch(1), 1);
        Callable<String> released = () -> {
            var latch = new CountDownLatch(1);
            Thread.ofPlatform().start(() -> latch.countDown());
            return InjectedCalls.await(latch, TimeUnit.SECONDS.toNanos(10));
        };
        assertThat(injecting("wait", "await", "INTERRUPT", released)).isEqualTo(interrupted);
        assertThat(injecting("deadline", "await", "TIMEOUT", released))
                .isEqualTo(InjectedCalls.await(new CountDownLatch(1), 1)).isEqualTo("false");
    }

    private static String writeTo(String kind, Path file, boolean isInterrupted) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                WritableByteChannel channel = kind.equals("socket") ? SocketChannel.open(server.getLocalSocketAddress())
                        : FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            return InjectedCalls.write(channel);
        } finally {
            var _ = Thread.interrupted();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"file", "socket"})
    void anInterruptClosesAChannel(String kind, @TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        assertThat(injecting("wait", "write", "INTERRUPT", () -> writeTo(kind, file, false)))
                .isEqualTo(writeTo(kind, file, true))
                .isEqualTo("java.nio.channels.ClosedByInterruptException, open false, status true");
    }

    @Test
    void aFailedCommitHasRolledBack() {
        assertThat(injecting("jdbc", "commit", "SQL_ERROR", () -> {
            try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
                    var sql = connection.createStatement()) {
                sql.execute("create table entries (cents int)");
                connection.setAutoCommit(false);
                sql.execute("insert into entries values (1)");
                return List.of(InjectedCalls.commit(connection), sql.executeQuery("select * from entries").next());
            }
        })).isEqualTo(List.of("40001", false));
    }

    /** Returns the result of an insert that gets the fault, then that of one with a real error, and the number of rows that are committed. */
    private static List<String> insertTwice(int rows, int laterRows) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:");
                var sql = (JdbcStatement) connection.createStatement()) {
            sql.execute("create table entries (cents int check cents > 0)");
            connection.setAutoCommit(false);
            sql.execute("insert into entries values (1)");
            var results = List.of(InjectedCalls.insert(sql, 1, rows), InjectedCalls.insert(sql, -1, laterRows));
            connection.commit();
            return List.of(results.get(0), results.get(1), String.valueOf(sql.executeUpdate("delete from entries")));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"1 | an exception of H2",
        "3 | org.h2.jdbc.JdbcBatchUpdateException[-3, -3, -3]"})
    void aFailedStatementOfH2LeavesItsTransactionUsable(int rows, String thrown) {
        assertThat(injecting("jdbc", "insert", "SQL_ERROR", () -> insertTwice(rows, rows)))
                .containsExactly(thrown, thrown, "1");
    }

    @Test
    void anEmptyBatchCannotFail() {
        assertThat(injecting("jdbc", "insert", "SQL_ERROR", () -> insertTwice(0, 1))).startsWith("[]");
    }

    @Test
    void aMethodWithoutAThrowsClauseCannotFailAndAMockGetsAnExceptionOfJdbc() {
        var connection = ServiceSamples.proxy(Connection.class, (_, _, _) -> null);
        var source = ServiceSamples.proxy(InjectedCalls.SteadySource.class, (_, _, _) -> connection);
        assertThat(injecting("jdbc", "connectAndCommit", "SQL_ERROR", () -> InjectedCalls.connectAndCommit(source)))
                .isEqualTo("java.sql.SQLTransactionRollbackException");
    }

    /** This also runs the hooks that only observe. */
    @Test
    @SuppressWarnings("LockNotBeforeTry")
    void aCallbackThrowsAfterItsWork() {
        assertThat(injecting("callback", "call", "EXCEPTION", () -> {
            var events = new ArrayList<String>();
            var permits = new Semaphore(0, true);
            var lock = new ReentrantReadWriteLock().readLock();
            InjectedCalls.call(() -> permits.release(), thrown -> events.add(thrown.getClass().getName()));
            permits.acquire();
            lock.lock();
            lock.unlock();
            return List.of(events, permits.tryAcquire(), lock.tryLock());
        })).isEqualTo(List.of(List.of("java.lang.RuntimeException"), false, true));
    }
}
