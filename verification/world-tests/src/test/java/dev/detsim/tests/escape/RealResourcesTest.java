package dev.detsim.tests.escape;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.api.Detsim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A real resource that was opened inside an escape keeps working outside it, and each use there is counted. All peers are on the loopback interface. */
class RealResourcesTest {
    private static final String LATER = "escapes: later use of what was opened for: test";
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private interface Use<T> {
        void accept(T resource) throws Exception;
    }

    private static Map<String, Long> counters(SimBody body) {
        RunResult result = Worlds.run(RunOptions.of(1), body);
        assertThat(result.failure()).isEmpty();
        return result.counters();
    }

    /** Opens and closes the resource inside escapes, and returns the number of uses that were counted in between. */
    private static <T extends AutoCloseable> long uses(Callable<T> open, Use<T> use) {
        return counters(_ -> {
            T resource = Detsim.escape("test", open);
            try {
                use.accept(resource);
            } finally {
                Detsim.escape("close", () -> {
                    resource.close();
                    return null;
                });
            }
        }).getOrDefault(LATER, 0L);
    }

    private static ServerSocket listener() throws IOException {
        return new ServerSocket(0, 1, LOOPBACK);
    }

    private static ByteBuffer seven() {
        return ByteBuffer.wrap(new byte[] {7});
    }

    private static void assertReceivesSeven(ServerSocket listener) throws IOException {
        try (var peer = listener.accept()) {
            assertThat(peer.getInputStream().read()).isEqualTo(7);
        }
    }

    @Test
    void aSocket() throws Exception {
        try (var listener = listener()) {
            assertThat(uses(() -> new Socket(LOOPBACK, listener.getLocalPort()), socket -> {
                socket.getOutputStream().write(7);
                socket.getOutputStream().write(8);
            })).isEqualTo(2);
            assertReceivesSeven(listener);
        }
    }

    @Test
    void aListenerAndTheConnectionThatItAccepts() {
        assertThat(uses(RealResourcesTest::listener, listener -> {
            Detsim.escape("client", () -> {
                try (var client = new Socket(LOOPBACK, listener.getLocalPort())) {
                    client.getOutputStream().write(7);
                    return null;
                }
            });
            assertReceivesSeven(listener);
        })).as("accept, read and close").isGreaterThanOrEqualTo(3);
    }

    @Test
    void aChannelAndItsStreams() throws Exception {
        try (var listener = listener()) {
            assertThat(uses(() -> SocketChannel.open(listener.getLocalSocketAddress()), channel -> {
                channel.socket().getOutputStream().write(7);
                channel.write(seven());
                channel.write(new ByteBuffer[] {seven(), seven()});
            })).isEqualTo(3);
            assertReceivesSeven(listener);
        }
    }

    @Test
    void anAsynchronousChannel() throws Exception {
        try (var listener = listener()) {
            assertThat(uses(() -> {
                var channel = AsynchronousSocketChannel.open();
                channel.connect(listener.getLocalSocketAddress()).get();
                return channel;
            }, channel -> assertThat(channel.write(seven()).get()).isOne())).isOne();
            assertReceivesSeven(listener);
        }
    }

    @Test
    void datagrams() throws Exception {
        try (var peer = new DatagramSocket(new InetSocketAddress(LOOPBACK, 0))) {
            var address = peer.getLocalSocketAddress();
            assertThat(uses(() -> new DatagramSocket(new InetSocketAddress(LOOPBACK, 0)),
                    socket -> socket.send(new DatagramPacket(new byte[] {7}, 1, address)))).isOne();
            var packet = new DatagramPacket(new byte[1], 1);
            peer.receive(packet);
            assertThat(packet.getData()).containsExactly(7);
        }
    }

    @Test
    void aUnixDomainSocket(@TempDir Path directory) throws Exception {
        var address = UnixDomainSocketAddress.of(directory.resolve("s"));
        try (var listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(address)) {
            assertThat(uses(() -> SocketChannel.open(address), channel -> channel.write(seven()))).isOne();
            try (var peer = listener.accept()) {
                assertThat(peer.read(ByteBuffer.allocate(2))).isOne();
            }
        }
    }

    @Test
    void selectorsPipesAndWatchServices(@TempDir Path directory) {
        assertThat(uses(Selector::open, selector -> assertThat(selector.selectNow()).isZero())).isOne();
        assertThat(uses(() -> Pipe.open().sink(), sink -> sink.write(seven()))).isOne();
        assertThat(uses(directory.getFileSystem()::newWatchService, watcher -> assertThat(watcher.poll()).isNull()))
                .isOne();
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void aSimulatedSelectorRefusesARealChannel() {
        assertThat(Worlds.run(RunOptions.of(1), _ -> {
            try (var source = Detsim.escape("test", () -> Pipe.open().source()); var selector = Selector.open()) {
                source.configureBlocking(false).register(selector, SelectionKey.OP_READ);
                selector.selectNow();
            }
        }).failure()).get().isInstanceOfSatisfying(EscapeError.class,
                refused -> assertThat(refused.call()).isEqualTo("a real channel in a simulated selector"));
    }

    @Test
    @SuppressWarnings("StreamResourceLeak") // The stream is closed by the caller of the escape.
    void files(@TempDir Path directory) throws Exception {
        var path = directory.resolve("real");
        assertThat(uses(() -> new FileOutputStream(path.toFile()), out -> out.write(7))).isOne();
        assertThat(uses(() -> new FileInputStream(path.toFile()), in -> assertThat(in.read()).isEqualTo(7))).isOne();
        assertThat(uses(() -> new RandomAccessFile(path.toFile(), "rw"), file -> file.setLength(2))).isOne();
        assertThat(uses(() -> FileChannel.open(path, READ, WRITE), channel -> {
            channel.write(seven(), 1);
            channel.force(true);
        })).isEqualTo(2);
        assertThat(Files.readAllBytes(path)).containsExactly(7, 7);
        assertThat(counters(_ -> {
            try (var names = Detsim.escape("test", () -> Files.list(directory))) {
                assertThat(names.count()).isOne();
            }
        })).containsKey("escapes: use of a real directory stream");
    }

    /** Whether the output is still in the pipe or already in memory depends on the JDK's reaper thread. */
    @Test
    void aChildProcess() {
        assertThat(counters(_ -> {
            var process = Detsim.escape("test", () -> new ProcessBuilder("echo", "a").start().onExit().get());
            assertThat(process.exitValue()).isZero();
            assertThat(process.getInputStream().read()).isEqualTo('a');
        }).get(LATER)).isGreaterThanOrEqualTo(2);
    }

    @Test
    void eachCallOnAChildProcess() throws Exception {
        List<Use<Process>> uses = List.of(Process::waitFor, process -> process.waitFor(1, TimeUnit.SECONDS),
                Process::isAlive, Process::destroy, Process::destroyForcibly);
        for (Use<Process> use : uses) {
            assertThat(counters(_ -> use.accept(
                    Detsim.escape("test", () -> new ProcessBuilder("echo", "a").start().onExit().get()))))
                    .containsKey(LATER);
        }
    }

    @Test
    void aSocketThatNoEscapeHasOpened() throws Exception {
        try (var listener = listener(); var socket = new Socket(LOOPBACK, listener.getLocalPort())) {
            assertThat(counters(_ -> socket.getOutputStream().write(7))).containsEntry("escapes: use of a real socket",
                    1L);
            assertReceivesSeven(listener);
        }
    }

    @Test
    void usesInsideAnEscapeAndSimulatedResourcesAreNotCounted(@TempDir Path directory) throws Exception {
        try (var real = listener()) {
            assertThat(counters(_ -> {
                var socket = Detsim.escape("test", () -> new Socket(LOOPBACK, real.getLocalPort()));
                Detsim.escape("test", () -> {
                    try (socket) {
                        socket.getOutputStream().write(7);
                        return null;
                    }
                });
                try (var listener = listener(); var channel = SocketChannel.open(listener.getLocalSocketAddress())) {
                    channel.write(seven());
                    assertReceivesSeven(listener);
                }
                assertThat(Files.readString(Files.writeString(directory.resolve("simulated"), "a"))).isEqualTo("a");
            }).keySet()).filteredOn(name -> name.startsWith("escapes")).containsExactly("escapes: test");
        }
    }
}
