package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.core.plan.CallFault;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.Place;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.SystemCall;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The errors of single system calls: what the program sees, and how long they last. */
@NullMarked
class CallErrorsTest {
    private static final Path FILE = Path.of("/file-a");
    private static final Node.Main IDLE = () -> Thread.sleep(Long.MAX_VALUE);

    private final List<String> seen = new CopyOnWriteArrayList<>();

    /** Runs a function on a target, beside a server that sends one byte to each client. */
    private CallProbe onNode(Node.Main function) {
        return new CallProbe(sim -> {
            seen.clear();
            sim.node("peer").main(() -> {
                try (var listener = new ServerSocket(80)) {
                    while (true) {
                        listener.accept().getOutputStream().write(1);
                    }
                }
            }).start().awaitPort(80, Duration.ofSeconds(1));
            sim.allowUncaught(SocketException.class);
            Node node = sim.node("n").main(IDLE).start();
            node.call(() -> Files.writeString(FILE, "old"));
            sim.faults(Faults.swarm(), List.of(node));
            seen.add(node.call(() -> outcome(function)));
        });
    }

    static String outcome(Node.Main function) throws Exception {
        try {
            function.run();
            return "ok";
        } catch (IOException e) {
            return e.getClass().getSimpleName() + ": " + e.getMessage();
        }
    }

    private static void talk() throws IOException {
        try (var socket = new Socket(InetAddress.getAllByName("peer")[0], 80)) {
            socket.getOutputStream().write(1);
            assertThat(socket.getInputStream().read()).isOne();
        }
    }

    private static void talkOverChannel() throws IOException {
        try (var channel = SocketChannel.open(new InetSocketAddress(InetAddress.getAllByName("peer")[0], 80))) {
            channel.write(ByteBuffer.allocate(1));
            channel.read(ByteBuffer.allocate(1));
        }
    }

    private static void useFiles() throws IOException {
        try (var file = FileChannel.open(FILE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            file.read(ByteBuffer.allocate(1));
            file.write(ByteBuffer.allocate(1));
            for (var longer = ByteBuffer.allocate(9); longer.hasRemaining();) {
                file.write(longer);
            }
            file.force(true);
            file.truncate(1);
        }
        Files.createDirectory(Path.of("/file-d"));
        Files.delete(
                Files.move(Files.createFile(Path.of("/file-b")), Path.of("/file-c"), StandardCopyOption.ATOMIC_MOVE));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            OPEN | EMFILE | FileSystemException: /file-a: Too many open files
            READ | EIO | IOException: Input/output error
            OVERWRITE | EIO | IOException: Input/output error
            APPEND | ENOSPC | IOException: No space left on device
            FSYNC | EIO | IOException: Input/output error
            TRUNCATE | EIO | IOException: Input/output error
            MKDIR | ENOSPC | FileSystemException: /file-d: No space left on device
            CREATE | ENOSPC | FileSystemException: /file-b: No space left on device
            RENAME | EIO | FileSystemException: /file-b -> /file-c: Input/output error
            UNLINK | EIO | FileSystemException: /file-c: Input/output error
            OVERWRITE | ENOSPC | ok
            OPEN | ENOSPC | ok
            UNLINK | EMFILE | ok
            """)
    void aCallOnAFileGetsOnlyTheErrorsThatItCanHave(SystemCall call, CallError error, String expected) {
        var run = onNode(CallErrorsTest::useFiles).run(call, "fault file-error %s for 0s with " + error + " once");

        assertThat(seen).containsExactly(expected);
        assertThat(run.counters()).containsEntry(Omission.UNUSED_ERROR.counter("n"), expected.equals("ok") ? 1L : 0L);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CONNECT | ECONNREFUSED | ConnectException: Connection refused | ConnectException: Connection refused
            CONNECT | EHOSTUNREACH | NoRouteToHostException: No route to host | NoRouteToHostException: No route to host
            CONNECT | ENETUNREACH | SocketException: Network is unreachable | SocketException: Network is unreachable
            CONNECT | EADDRNOTAVAIL | BindException: Cannot assign requested address | BindException: Cannot assign requested address
            SEND | ECONNRESET | SocketException: Connection reset by peer | IOException: Connection reset by peer
            RECEIVE | ECONNRESET | SocketException: Connection reset | SocketException: Connection reset
            SEND | EMFILE | ok | ok
            """)
    void aCallOnASocketGetsOnlyTheErrorsThatItCanHave(SystemCall call, CallError error, String ofSocket,
            String ofChannel) {
        String line = "fault socket-error %s for 0s with " + error + " once";

        onNode(CallErrorsTest::talk).run(call, line);
        assertThat(seen).containsExactly(ofSocket);
        onNode(CallErrorsTest::talkOverChannel).run(call, line);
        assertThat(seen).containsExactly(ofChannel);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void injectedErrorsLookLikeThoseOfTheRealKernel() throws Exception {
        String full = outcome(() -> Files.write(Path.of("/dev/full"), new byte[1]));
        String refused;
        try (var bound = new Socket()) {
            bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            refused = outcome(() -> SocketChannel.open(bound.getLocalSocketAddress()).close());
        }

        onNode(() -> Files.write(FILE, new byte[1])).run(SystemCall.APPEND,
                "fault file-error %s for 0s with ENOSPC once");
        assertThat(seen).containsExactly(full);
        onNode(CallErrorsTest::talkOverChannel).run(SystemCall.CONNECT,
                "fault socket-error %s for 0s with ECONNREFUSED once");
        assertThat(seen).containsExactly(refused);
    }

    @ParameterizedTest
    @CsvSource({"EHOSTUNREACH, 1", "ECONNREFUSED, 1", "ENETUNREACH, 0"})
    void anErrorFromTheNetworkComesAfterANonBlockingConnect(CallError error, int connects) {
        onNode(() -> {
            try (var channel = SocketChannel.open()) {
                channel.configureBlocking(false);
                seen.add("connect returns "
                        + channel.connect(new InetSocketAddress(InetAddress.getAllByName("peer")[0], 80)));
                Thread.sleep(1000);
                channel.finishConnect();
            }
        }).run(SystemCall.CONNECT, "fault socket-error %s for 0s with " + error + " once");
        assertThat(seen).hasSize(connects + 1).last().asString().contains("Exception");
    }

    @Test
    void aFailedAcceptLeavesTheConnectionInTheQueue() {
        onNode(() -> {
            try (var listener = new ServerSocket(81); var _ = new Socket(InetAddress.getLoopbackAddress(), 81)) {
                listener.setSoTimeout(100);
                seen.add(outcome(listener::accept));
                listener.accept().close();
            }
        }).run(SystemCall.ACCEPT, "fault socket-error %s for 0s with EMFILE once");

        assertThat(seen).containsExactly("IOException: Too many open files", "ok");
    }

    @Test
    void aLastingErrorHitsRetriesFromOtherLinesAndThenEnds() {
        onNode(() -> {
            seen.add(outcome(CallErrorsTest::talk));
            seen.add(outcome(CallErrorsTest::talkOverChannel));
            useFiles();
            Thread.sleep(1100);
            talk();
        }).run(SystemCall.CONNECT, "fault socket-error %s for 1s with ENETUNREACH");

        assertThat(seen).containsExactly("SocketException: Network is unreachable",
                "SocketException: Network is unreachable", "ok");
    }

    /** A library that tries five times, a second apart. */
    public static final class Library {
        private Library() {
        }

        public static void save() throws IOException, InterruptedException {
            for (int attempt = 1;; attempt++) {
                try {
                    Files.writeString(Path.of("/file-saved"), "x");
                    return;
                } catch (IOException e) {
                    if (attempt == 5) {
                        throw e;
                    }
                    Thread.sleep(1000);
                }
            }
        }
    }

    /** An application that calls the library until it succeeds, and prints the number of its calls. */
    public static final class Application {
        private Application() {
        }

        public static void main(String[] args) throws InterruptedException {
            for (int calls = 1;; calls++) {
                boolean isSaved = true;
                if (args[0].equals("catches")) {
                    try {
                        Library.save();
                    } catch (IOException e) {
                        isSaved = false;
                    }
                } else {
                    var task = new FutureTask<>(() -> {
                        Library.save();
                        return true;
                    });
                    task.run();
                    Thread.sleep(1);
                    isSaved = task.state() == Future.State.SUCCESS;
                }
                if (isSaved) {
                    System.out.print(calls);
                    return;
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"catches", "leaves it to a framework"})
    void anErrorOutlastsTheRetriesOfALibraryButNotThoseOfTheApplication(String style, @TempDir Path home)
            throws IOException {
        Path classes = home.resolve("classes");
        Path jar = home.resolve("library.jar");
        copy(Application.class, classes);
        try (var zip = FileSystems.newFileSystem(jar, Map.of("create", "true"))) {
            copy(Library.class, zip.getPath("/"));
        }

        var run = new CallProbe(sim -> {
            Node node = sim.node("n").classPath(classes, jar).main(Application.class.getName(), style);
            sim.faults(Faults.swarm(), List.of(node));
            seen.add(node.start().awaitExit(Duration.ofSeconds(6)).lastWords());
        }).run(SystemCall.CREATE, "fault file-error %s for 0.5s with EIO");

        assertThat(run.failure()).isEmpty();
        assertThat(seen).containsExactly("1", "2", "2");
    }

    private static void copy(Class<?> type, Path root) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        Files.createDirectories(root.resolve(name).resolveSibling(""));
        try (var bytes = type.getResourceAsStream("/" + name)) {
            Files.copy(bytes, root.resolve(name));
        }
    }

    @Test
    void aStallStopsOnlyItsThread() {
        onNode(() -> {
            var other = Thread.ofPlatform().start(new FutureTask<>(() -> {
                Thread.sleep(500);
                Files.writeString(Path.of("/file-other"), "x");
                return seen.add("other");
            }));
            long start = System.nanoTime();
            Files.delete(FILE);
            seen.add(TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start) + " s");
            other.join();
        }).run(SystemCall.UNLINK, "fault thread-stall %s for 2s");

        assertThat(seen).containsExactly("other", "2 s", "ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fault file-error n before operation 1 for 1s with ECONNRESET | ends in [with ECONNRESET]: expected [with ERROR] or [with ERROR once], where ERROR is one of [EMFILE, EIO, ENOSPC]
            fault thread-stall n before operation 1 for 1s once | expected nothing after its duration
            fault thread-stall n at 1s for 1s | expected one node and its call
            fault socket-error n,m before operation 1 for 1s with EMFILE | expected one node and its call
            """)
    void aMalformedLineIsExplained(String line, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PlanText.parse("format 7\nseed 1\nfaults listed\n" + line))
                .withMessageContaining(message);
    }

    @Test
    void everyFaultSurvivesItsPlan() {
        var faults = Stream
                .concat(Stream.of(CallFault.STALL),
                        Stream.of(SystemCall.values()).flatMap(call -> CallFault.errorsOf(call).stream()))
                .map(fault -> FaultEvent.beforeOperation(fault, "n", 3, 5))
                .flatMap(fault -> Stream.of(fault, fault.before(new Place("fsync", "a.B.c", 2), 5))).toList();

        assertThat(PlanText.parse(PlanText.of(RunPlan.of(1).struck(faults))).faults()).contains(faults);
    }
}
