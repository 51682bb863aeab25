package dev.detsim.tests.verdict;

import dev.detsim.DiskProfile;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RestartPolicy;
import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.core.access.WorldAccess;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;

/**
 * Programs with two rare states, 1 and 2, which only one kind of search reaches. Each returns its state, which is
 * usually 0. The class is public because generated tests call it.
 */
public final class Triggers {
    /** The system property that stands for a later commit. */
    static final String EDITED = "verdict.edited";

    private Triggers() {
    }

    public static boolean isEdited() {
        return Boolean.getBoolean(EDITED);
    }

    /** Returns the seed, also in a plain JUnit test, or -1 outside a simulation. */
    public static long seed() {
        return Pattern.compile("\\d+").matcher(Detsim.where()).results()
                .mapToLong(number -> Long.parseLong(number.group())).findFirst().orElse(-1);
    }

    /** Reaches state 1 in seed 1, and state 2 in seed 2. */
    public static int earlySeeds() {
        return seed() == 1 || seed() == 2 ? (int) seed() : 0;
    }

    /** Reaches a rare state only in seed 5, so a shorter sweep needs a saved plan. */
    public static int lateSeed(boolean isSecond) {
        return stateIf(seed() == 5, isSecond);
    }

    public static int stateIf(boolean isReached, boolean isSecond) {
        int rare = isSecond ? 2 : 1;
        return isReached ? rare : 0;
    }

    /** Returns the number of the lock file that a kill has left behind. */
    public static int staleLock(Sim sim) throws InterruptedException {
        var state = new AtomicInteger();
        var isDone = new AtomicBoolean();
        Node node = sim.node("store").main(() -> {
            for (int lock = 1; lock <= 2; lock++) {
                var file = new File("lock" + lock);
                if (!file.createNewFile()) {
                    state.set(lock);
                }
                Files.delete(file.toPath());
            }
            isDone.set(true);
            Thread.sleep(Long.MAX_VALUE);
        });
        sim.faults(Faults.swarm().only(FaultKind.KILL), List.of(node));
        node.start();
        Thread.sleep(10_000);
        sim.heal();
        sim.eventually("the store has started", Duration.ofMinutes(1), isDone::get);
        return inFirstSeed(state.get());
    }

    /** Calls a server, and returns state 1 for the status 429, and state 2 for 503. */
    public static int rejectedCall(Sim sim) throws Exception {
        Node web = sim.node("web").main(() -> {
            try (var listener = new ServerSocket(80); var socket = listener.accept()) {
                socket.getInputStream().readNBytes(1);
                socket.getOutputStream().write("HTTP/1.1 200".getBytes(StandardCharsets.US_ASCII));
            } catch (IOException reset) {
                // The client gets no status.
            }
        }).start().awaitPort(80, Duration.ofSeconds(10));
        sim.faults(Faults.swarm().only(FaultKind.RESET), List.of(web));
        try (var client = new Socket(InetAddress.getAllByName("web")[0], 80)) {
            client.setSoTimeout(1000);
            client.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            return List.of("HTTP/1.1 429", "HTTP/1.1 503")
                    .indexOf(new String(client.getInputStream().readNBytes(12), StandardCharsets.US_ASCII)) + 1;
        } catch (IOException otherFault) {
            return 0;
        }
    }

    /** Application code that calls a stub, and returns the first byte of the reply. */
    public interface StubClient {
        int call(int port) throws IOException;
    }

    /** Returns state 1 if a call to a stub fails before the stub has the request, and state 2 if its reply never comes. */
    public static int lostStubCall(StubClient application) throws IOException {
        var hasRequest = new AtomicBoolean();
        try (var listener = new ServerSocket(0)) {
            Thread.ofPlatform().daemon().start(new FutureTask<>(() -> {
                try (var socket = listener.accept()) {
                    hasRequest.set(socket.getInputStream().read() >= 0);
                    socket.getOutputStream().write(1);
                    return socket.getInputStream().read();
                }
            }));
            application.call(listener.getLocalPort());
            return 0;
        } catch (SocketTimeoutException silence) {
            return 2;
        } catch (IOException reset) {
            return hasRequest.get() ? 0 : 1;
        }
    }

    /** Sends one byte to a local port, and returns the reply. */
    public static int request(int port) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(1);
            return socket.getInputStream().read();
        }
    }

    /** Writes three records, and returns the number of one that is missing although its successor is there. A lasting error leaves no such gap. */
    public static int skippedRecord(Sim sim) throws Exception {
        Node node = sim.node("store").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        sim.faults(Faults.swarm().only(FaultKind.DISK_ERROR), List.of(node));
        String written = node.call(() -> {
            var records = new StringBuilder();
            try (var log = new FileOutputStream("log")) {
                for (int record = 1; record <= 3; record++) {
                    records.append(tryWrite(log) ? record : 0);
                }
            } catch (IOException noFile) {
                // The state is that of the records so far.
            }
            return records.toString();
        });
        return inFirstSeed(List.of("023", "103").indexOf(written) + 1);
    }

    /** Creates two directories, and returns the number of the only one that is missing. Seeds cannot make that call fail. */
    public static int failedMkdir(Sim sim) throws Exception {
        Node node = sim.node("store").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        sim.faults(Faults.swarm().only(FaultKind.DISK_ERROR).pace(Duration.ofHours(1), Duration.ofMillis(1)),
                List.of(node));
        return inFirstSeed(node.call(() -> {
            boolean hasFirst = new File("/first").mkdir();
            boolean hasSecond = new File("/second").mkdir();
            return hasFirst == hasSecond ? 0 : stateIf(true, hasFirst);
        }));
    }

    /** Does the same, but only a restart at the end of the faults notices the missing directory. */
    public static int missingAfterRestart(Sim sim) throws Exception {
        var isCreated = new AtomicBoolean();
        var state = new AtomicInteger();
        Node node = sim.node("store").main(() -> {
            if (isCreated.get()) {
                boolean hasFirst = new File("/first").exists();
                state.set(hasFirst == new File("/second").exists() ? 0 : stateIf(true, hasFirst));
            } else {
                var _ = new File("/first").mkdir();
                var _ = new File("/second").mkdir();
                isCreated.set(true);
            }
            Thread.sleep(Long.MAX_VALUE);
        });
        sim.faults(
                Faults.swarm().only(FaultKind.DISK_ERROR, FaultKind.KILL).pace(Duration.ofHours(1),
                        Duration.ofMillis(1)),
                List.of(node));
        node.start();
        Thread.sleep(100);
        sim.heal();
        return inFirstSeed(state.get());
    }

    private static boolean tryWrite(FileOutputStream log) {
        try {
            log.write(1);
            return true;
        } catch (IOException ignored) {
            return false;
        }
    }

    /**
     * Reaches a rare state after a pause that is longer than any ordinary fault. Half of the seeds have one. The test's name decides which, so
     * a row needs a name for which one of the first three does. With two nodes, most of these seeds are coarse.
     */
    public static int expiredLease(Sim sim, boolean isSecond) throws InterruptedException {
        var isExpired = new AtomicBoolean();
        var holders = sim.nodes("holder", 2);
        holders.forEach(node -> node.main(() -> {
            while (true) {
                Duration renewed = sim.now();
                Thread.sleep(500);
                isExpired.compareAndSet(false, sim.now().minus(renewed).toSeconds() >= 4);
            }
        }).start());
        sim.faults(Faults.swarm().only(FaultKind.PAUSE).withLongOutages(), holders);
        Thread.sleep(60_000);
        sim.heal();
        Thread.sleep(1_000);
        return stateIf(isExpired.get(), isSecond);
    }

    /** Overwrites three pages before a power failure. In the rare states, old and new pages alternate. */
    public static int lostPages(Sim sim) throws Exception {
        int page = 4096;
        Path path = Path.of("/tmp/pages");
        Node node = sim.node("store").disk(DiskProfile.BTRFS).main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        node.call(() -> {
            try (var file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    var directory = FileChannel.open(path.resolveSibling("."))) {
                file.write(StandardCharsets.US_ASCII.encode("o".repeat(3 * page)), 0);
                file.force(true);
                directory.force(true);
                return file.write(StandardCharsets.US_ASCII.encode("n".repeat(3 * page)), 0);
            }
        });
        node.powerOff();
        node.restart();
        String text = node.call(() -> Files.readString(path));
        return inFirstSeed(
                List.of("ono", "non").indexOf("" + text.charAt(0) + text.charAt(page) + text.charAt(2 * page)) + 1);
    }

    /** Returns the intermediate value that a reader sees if it preempts a writer. There are few schedules. */
    public static int preemptedWriter() throws InterruptedException {
        var value = new AtomicInteger();
        var writer = Thread.ofPlatform().start(() -> {
            value.set(1);
            value.set(2);
            value.set(0);
        });
        int seen = value.get();
        writer.join();
        return inFirstSeed(seen);
    }

    /** Has the states of {@link #preemptedWriter}, but only in the last of three scenarios. */
    public static int laterScenario(Sim sim) throws InterruptedException {
        return WorldAccess.of(sim).scenario(3) == 3 ? preemptedWriter() : 0;
    }

    /** Lets a node log one programming error in seed 1, and another in seed 2. Only the symptom can fail the test. */
    public static int loggedError(Sim sim, boolean hasFirst, boolean hasSecond) throws InterruptedException {
        int state = earlySeeds();
        sim.node("server").main(() -> {
            if ((state == 1 && hasFirst) || (state == 2 && hasSecond)) {
                Logger.getLogger("server").log(Level.SEVERE, "a request failed",
                        state == 1 ? new NullPointerException() : new ClassCastException());
            }
        }).start().awaitExit(Duration.ofSeconds(1));
        return 0;
    }

    /** Returns state 1 for both bugs, so that only the exception with which the server exits tells them apart. */
    public static int crashLoop(Sim sim, boolean hasSecond) throws InterruptedException {
        int state = earlySeeds() == 2 && !hasSecond ? 0 : earlySeeds();
        sim.node("server").restarts(RestartPolicy.ALWAYS, Duration.ofSeconds(1)).main(() -> {
            Thread.sleep(state == 0 ? Long.MAX_VALUE : 0);
            Logger.getLogger("server").log(Level.SEVERE, "cannot start",
                    new IOException(state == 1 ? "no snapshot" : "invalid magic number"));
            System.exit(1);
        }).start();
        Thread.sleep(3500);
        return Math.min(state, 1);
    }

    /** Runs a task in two threads, and returns state 0. */
    public static int inTwoThreads(Runnable task) throws InterruptedException {
        var other = Thread.ofPlatform().start(task);
        task.run();
        other.join();
        return 0;
    }

    /** Starts a process, which makes a plain JUnit test fall back to a run without simulation. */
    public static int startProcess() throws IOException, InterruptedException {
        return new ProcessBuilder("true").start().waitFor();
    }

    /** Hides a state from all random runs but one. The exhaustive searches use the first seed. */
    private static int inFirstSeed(int state) {
        return seed() == 0 ? state : 0;
    }
}
