package dev.detsim.tests.thread;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.runner.SeedSweep;
import dev.detsim.tests.jvm.AnotherJvm;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A recursion overflows whatever it does on the way, and leaves the simulation intact. */
class StackOverflowTest {
    /** More calls than fit on a default stack, even in compiled code. */
    private static final int TOO_DEEP = 500_000;
    private static final int SEEDS = Integer.getInteger("overflow.seeds", 4);
    /** Calls between two operations. After thousands, the VM cannot move the frames to the heap. */
    private static final int[] INTERVALS = {3, 50, 1_000, 5_000};

    private interface Action {
        void run() throws Exception;
    }

    private static void recurse(int calls, int interval, Action action) throws Exception {
        if (calls % interval == 0) {
            action.run();
        }
        if (calls > 0) {
            recurse(calls - 1, interval, action);
        }
    }

    private static boolean overflows(int calls, int interval, Action action) throws Exception {
        try {
            recurse(calls, interval, action);
            return false;
        } catch (StackOverflowError e) {
            return true;
        }
    }

    /** A {@code TwinTest} would also compare trace hashes, which depend on the depth of the overflow. */
    private static void onTheJdkAndSimulated(Action body) throws Exception {
        body.run();
        for (int seed = 0; seed < SEEDS; seed++) {
            Simulator.seed(seed).run(_ -> body.run());
        }
    }

    @Test
    void threadSwitchesDoNotExtendTheStack() throws Exception {
        onTheJdkAndSimulated(() -> {
            assertThat(overflows(TOO_DEEP, 1_000, Thread::yield)).isTrue();
            assertThat(overflows(TOO_DEEP, 1_000, () -> LockSupport.parkNanos(1))).isTrue();
            assertThat(overflows(5_000, 100, Thread::yield)).isFalse();
            assertThat(overflows(5_000, 5_000, () -> LockSupport.parkNanos(1))).isFalse();
        });
    }

    @Test
    void largeStacksAndYieldingVirtualThreadsGoDeeper() throws Exception {
        for (Thread.Builder kind : new Thread.Builder[] {Thread.ofPlatform().stackSize(64 << 20), Thread.ofVirtual()}) {
            onTheJdkAndSimulated(() -> {
                var task = new FutureTask<>(() -> overflows(100_000, 1_000, Thread::yield));
                kind.start(task);
                assertThat(task.get()).isFalse();
            });
        }
    }

    @Test
    void aSleepingVirtualThreadOverflowsBeforeTheHeapIsFull() {
        Simulator.seed(0).run(_ -> {
            var task = new FutureTask<>(() -> overflows(20_000_000, 1_000, () -> Thread.sleep(1)));
            Thread.startVirtualThread(task);
            assertThat(task.get()).isTrue();
        });
    }

    /** The simulator's frames are the deepest at each level, so the stack would end inside them. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"sleep", "wait", "yield", "spin", "clock", "atomic", "lock", "handoff", "start",
        "interrupt", "file", "socket"})
    void anOperationStillWorksAfterAnOverflowInIt(String name) {
        for (int seed = 0; seed < SEEDS; seed++) {
            int interval = INTERVALS[seed % INTERVALS.length];
            RunResult run = Simulator.seed(seed).run(_ -> {
                Action action = action(name);
                var other = new FutureTask<>(() -> overflows(TOO_DEEP, interval, action));
                new Thread(other).start();
                assertThat(overflows(TOO_DEEP, interval, action)).isTrue();
                assertThat(other.get()).isTrue();
                assertThat(overflows(100, 1, action)).isFalse();
            });
            assertThat(run.leftovers()).isEmpty();
        }
    }

    private static Action action(String name) throws Exception {
        var lock = new ReentrantLock();
        var counter = new AtomicInteger();
        ExecutorService pool = Executors.newSingleThreadExecutor();
        return switch (name) {
            case "sleep" -> () -> Thread.sleep(1);
            case "wait" -> () -> waitBriefly(counter);
            case "yield" -> Thread::yield;
            case "spin" -> Thread::onSpinWait;
            case "clock" -> () -> counter.set((int) System.nanoTime());
            case "atomic" -> counter::incrementAndGet;
            case "lock" -> () -> yieldWith(lock);
            case "handoff" -> () -> pool.submit(counter::get).get();
            case "start" -> () -> Thread.ofPlatform().start(counter::incrementAndGet).join();
            case "interrupt" -> Thread.ofPlatform().start(() -> new CompletableFuture<>().join())::interrupt;
            case "file" -> () -> Files.writeString(Path.of("data"), "text");
            default -> sender();
        };
    }

    @SuppressWarnings("WaitNotInLoop")
    private static void waitBriefly(Object monitor) throws InterruptedException {
        synchronized (monitor) {
            monitor.wait(1);
        }
    }

    @SuppressWarnings("ThreadPriorityCheck")
    private static void yieldWith(ReentrantLock lock) {
        lock.lock();
        try {
            Thread.yield();
        } finally {
            lock.unlock();
        }
    }

    private static Action sender() throws Exception {
        var server = new ServerSocket(0);
        var client = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
        new Thread(new FutureTask<>(server.accept().getInputStream()::readAllBytes)).start();
        return () -> client.getOutputStream().write(1);
    }

    @Test
    @Tag("slow")
    void aSmallMethodGoesAsDeepWithC1AsInAPlainInterpreter() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-XX:TieredStopAtLevel=1", "-Xbatch", "-Xss1m"));
        assertThat(AnotherJvm.run(options.toList(), Compiled.class, List.of()).lines()).contains("overflows: false");
    }

    static final class Compiled {
        public static void main(String[] args) {
            var hasOverflowed = new AtomicBoolean();
            Simulator.seed(0).run(_ -> {
                for (int i = 0; i < 3; i++) {
                    hasOverflowed.set(overflows(7_000, 10_000, Thread::currentThread));
                }
            });
            System.out.println("overflows: " + hasOverflowed);
        }
    }

    private static boolean fallsBackAgain(int calls) {
        // JUnit would load a member class in advance.
        class Fallback {
            static final AtomicBoolean USED = new AtomicBoolean();
        }
        try {
            return calls == 0 || fallsBackAgain(calls - 1);
        } catch (StackOverflowError e) {
            return Fallback.USED.getAndSet(true);
        }
    }

    @Test
    void aClassThatTheDeepestHandlerLoadsIsRewritten() {
        for (int seed = 0; seed < 2; seed++) {
            Simulator.seed(seed).run(_ -> assertThat(fallsBackAgain(TOO_DEEP)).isFalse());
        }
    }

    /** With an empty cache, the agent needs far more stack. */
    @Test
    @Tag("slow")
    void soIsOneThatTheAgentHasNeverSeen(@TempDir Path directory) throws Exception {
        assertThat(loadInHandler(directory, "simulated")).contains("passed");
    }

    @Test
    @Tag("slow")
    void noSimulationRunsAfterTheAgentHasOverflowedOutsideOfOne(@TempDir Path directory) throws Exception {
        assertThat(loadInHandler(directory, "plain")).contains("no simulation can run").doesNotContain("passed");
    }

    private static String loadInHandler(Path cache, String mode) throws Exception {
        return AnotherJvm.of(LoadInHandler.class, mode).withAgent()
                .options("-XX:CompileCommand=exclude,*::loadNearTheEnd")
                .environment(Map.of("DETSIM_AGENT_CACHE", cache.toString())).limit(Duration.ofMinutes(10)).run()
                .output();
    }

    static final class LoadInHandler {
        public static void main(String[] args) {
            if (args[0].equals("plain")) {
                loadNearTheEnd();
            }
            Simulator.seed(0).run(_ -> fallsBackAgain(TOO_DEEP));
            System.out.println("passed");
        }

        /** Leaves enough stack for the class loader, but not for the agent. Returns the number of frames to the overflow. */
        @SuppressWarnings("InfiniteRecursion")
        private static int loadNearTheEnd() {
            int frames;
            try {
                frames = loadNearTheEnd() + 1;
            } catch (StackOverflowError e) {
                return 0;
            }
            if (frames == 120) {
                var _ = Permits.class;
            }
            return frames;
        }
    }

    private static void descend(int calls) {
        if (calls > 0) {
            descend(calls - 1);
        }
    }

    /** Each waiter passes a permit to the next, until a future swallows the overflow. */
    @Test
    @Tag("slow")
    void theReportNamesTheOverflowThatLostAPermit() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-Ddetsim.explain=0", "-Ddetsim.races=off")).toList();
        assertThat(String.join("\n", AnotherJvm.run(options, Permits.class, List.of()).lines()))
                .contains("the permit is lost", "StackOverflowError in " + Permits.class.getName(),
                        "its depth depends on the JIT compiler")
                .doesNotContain("bug in detsim");
    }

    static final class Permits {
        private final Queue<CompletableFuture<Integer>> waiters = new ConcurrentLinkedQueue<>();

        public static void main(String[] args) {
            SeedSweep.seeds(1).run(_ -> new Permits().passAround());
        }

        private void passAround() {
            for (int i = 0; i < 20_000; i++) {
                var waiter = new CompletableFuture<Integer>();
                var _ = waiter.thenRun(this::release);
                waiters.add(waiter);
            }
            release();
            assertThat(waiters.isEmpty()).withFailMessage("the permit is lost").isTrue();
        }

        private void release() {
            var next = waiters.poll();
            if (next != null) {
                next.complete(0);
            }
        }
    }

    @Test
    void theResultNamesASwallowedOverflow() {
        String counter = "stack overflow in " + getClass().getName() + ".descend";
        Map.<String, Consumer<Runnable>>of(
                "handler", task -> assertThat(catchThrowable(task::run) instanceof Exception).isFalse(),
                "FutureTask", task -> new FutureTask<>(task, 0).run(),
                "ForkJoinTask", task -> ForkJoinTask.adapt(task).quietlyInvoke(),
                "CompletableFuture", task -> assertThat(CompletableFuture.runAsync(task, Runnable::run)).isDone())
                .forEach((name, swallow) -> {
                    assertThat(Simulator.seed(0).run(_ -> swallow.accept(() -> descend(TOO_DEEP))).counters()).as(name)
                            .containsKey(counter);
                    assertThat(Simulator.seed(0).run(_ -> swallow.accept(() -> descend(100))).counters()).as(name)
                            .doesNotContainKey(counter);
                });
    }
}
