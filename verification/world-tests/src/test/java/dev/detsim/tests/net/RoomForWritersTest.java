package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** How much one side can write before the other reads: as much as on Linux in most worlds, much less in some. */
class RoomForWritersTest {
    private static final long SEEDS = 40;

    @Test
    void connectionTakesMegabytes() throws Exception {
        assertThat(roomOfTcp()).as("on this machine").isGreaterThan(1_000_000);
        List<Long> rooms = inWorlds(RoomForWritersTest::roomOfTcp);
        assertThat(rooms).filteredOn(room -> room > 4_000_000).hasSizeGreaterThan((int) SEEDS / 2);
        assertThat(rooms).contains(128L << 10);
    }

    @Test
    void unixSocketTakes200Kilobytes() throws Exception {
        assertThat(roomOfUnix()).as("on this machine").isGreaterThan(200_000);
        List<Long> rooms = inWorlds(RoomForWritersTest::roomOfUnix);
        assertThat(rooms).filteredOn(room -> room > 200_000).hasSizeGreaterThan((int) SEEDS / 2);
        assertThat(rooms).contains(64L << 10);
    }

    /** Passes on most machines on most days. */
    @Test
    void someSeedFindsTwoWhoBothWriteFirst() {
        List<Optional<Throwable>> failures = LongStream.range(0, SEEDS)
                .mapToObj(seed -> run(seed, _ -> bothWriteFirst()).failure()).toList();
        assertThat(failures).anyMatch(Optional::isEmpty).anyMatch(each -> each.orElse(null) instanceof DeadlockError);
    }

    @TwinTest(seeds = 3)
    void newSocketsSayHowTheyBegin(Seen seen) throws IOException {
        try (Socket socket = new Socket(); ServerSocket server = new ServerSocket()) {
            seen.answer(socket.getSendBufferSize() + " " + socket.getReceiveBufferSize());
            seen.answer(server.getReceiveBufferSize());
            socket.setSendBufferSize(30_000);
            socket.setReceiveBufferSize(20_000);
            seen.answer(socket.getSendBufferSize() + " " + socket.getReceiveBufferSize());
        }
    }

    private static void bothWriteFirst() throws Exception {
        try (Pair pair = Pair.connected()) {
            Other other = Other.does(() -> writeThenRead(pair.there));
            writeThenRead(pair.here);
            other.join();
        }
    }

    private static void writeThenRead(Socket socket) throws IOException {
        socket.getOutputStream().write(new byte[150_000]);
        assertThat(socket.getInputStream().readNBytes(150_000)).hasSize(150_000);
    }

    private static long roomOfTcp() throws Exception {
        try (Channels c = Channels.connected()) {
            c.here.configureBlocking(false);
            return Channels.fill(c.here);
        }
    }

    private static long roomOfUnix() throws Exception {
        Path name = Files.createTempDirectory("room").resolve("s");
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(name);
        try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address);
                SocketChannel here = SocketChannel.open(address);
                SocketChannel there = server.accept()) {
            here.configureBlocking(false);
            return there.isConnected() ? Channels.fill(here) : 0;
        } finally {
            Files.delete(name);
        }
    }

    private static List<Long> inWorlds(Room room) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> {
            long[] found = new long[1];
            assertThat(run(seed, _ -> found[0] = room.measure()).failure()).isEmpty();
            return found[0];
        }).toList();
    }

    private static RunResult run(long seed, SimBody body) {
        return Worlds.run(RunOptions.of(seed), body);
    }

    private interface Room {
        long measure() throws Exception;
    }
}
