package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.StuckError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.kernel.SharedSection;
import dev.detsim.tests.kernel.SlowInitializer;
import java.time.Duration;
import java.util.List;
import java.util.Vector;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Locks that threads outside of a world use too, as those within the JDK: waiting for one takes real time, and leaves no
 * trace in the world.
 */
class ForeignLockTest {
    private final Object monitor = new Object();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile Thread waiter;

    private void underMonitor(Sim sim) throws InterruptedException {
        run(this::underMonitor);
    }

    private void underLock(Sim sim) throws InterruptedException {
        run(() -> {
            lock.lock();
            lock.unlock();
        });
    }

    /** One thread needs the lock; another sleeps and works all the while. */
    private void run(Runnable section) throws InterruptedException {
        Thread busy = new Thread(() -> {
            for (int i = 0; i < 20; i++) {
                Thread.yield();
            }
        });
        Thread needs = new Thread(() -> {
            Thread.yield();
            section.run();
            Thread.yield();
        });
        waiter = needs;
        busy.start();
        needs.start();
        needs.join();
        busy.join();
    }

    @Test
    void aMonitorHeldOutsideLeavesNoTrace() throws Exception {
        assertNoTrace(this::underMonitor);
    }

    /** The VM leaves such a permit if a thread outside the world frees a monitor just as a simulated thread acquires it. */
    @Test
    void aLeftOverUnblockPermitLeavesNoTrace() throws Exception {
        var permit = Class.forName("java.lang.VirtualThread").getDeclaredField("blockPermit");
        permit.setAccessible(true);
        LongFunction<SimBody> contends = permits -> _ -> {
            var guard = new Object();
            var blocked = Thread.ofVirtual().unstarted(() -> {
                synchronized (guard) {
                    guard.notifyAll();
                }
            });
            permit.setBoolean(blocked, permits > 0);
            synchronized (guard) {
                blocked.start();
                Thread.sleep(100);
            }
            blocked.join();
        };

        assertThat(Simulator.seed(0).result(contends.apply(1)).hash())
                .isEqualTo(Simulator.seed(0).result(contends.apply(0)).hash());
    }

    /** In the step that waits, others may have become free to go on: they still do so after it. */
    @Test
    void whoeverWasLetInBeforeComesAfterTheStep() throws Exception {
        assertNoTrace(sim -> letGo(false));
    }

    @Test
    void whoeverWasNotifiedBeforeComesAfterTheStep() throws Exception {
        assertNoTrace(sim -> letGo(true));
    }

    /** So do the counts by which the world tells that a loop waits for something. */
    @Test
    void aLongStepGoesOnAfterItsWait() throws Exception {
        for (long seed = 0; seed < 8; seed++) {
            assertNoTrace(seed, sim -> {
                Thread.startVirtualThread(() -> LockSupport.parkNanos(1_000_000_000));
                Thread.sleep(1);
                lookAtTheWaiter();
                waiter = Thread.currentThread();
                underMonitor();
                lookAtTheWaiter();
                Thread.sleep(1);
            });
        }
    }

    /** More than half as often as a thread may access memory in one step before the world takes it for a waiting loop. */
    private void lookAtTheWaiter() {
        int seen = 0;
        for (int i = 0; i < 7_000; i++) {
            seen += waiter == null ? 0 : 1;
        }
        assertThat(seen).isIn(0, 7_000);
    }

    private void assertNoTrace(SimBody body) throws Exception {
        assertNoTrace(7, body);
    }

    private void assertNoTrace(long seed, SimBody body) throws Exception {
        waiter = null;
        RunResult free = Worlds.run(RunOptions.of(seed), body);
        waiter = null;
        Future<RunResult> held;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            synchronized (monitor) {
                held = pool.submit(() -> Worlds.run(RunOptions.of(seed), body));
                spinUntil(() -> waiter != null && waiter.getState() == Thread.State.BLOCKED);
            }
        }
        assertSame(free, held.get());
    }

    /** Lets a thread go that waits to enter a monitor, or in it; then needs the one from outside, and comes by points. */
    private void letGo(boolean waitsWithin) throws InterruptedException {
        Object own = new Object();
        Thread next = new Thread(() -> enter(own, waitsWithin));
        if (waitsWithin) {
            next.start();
            while (next.getState() != Thread.State.WAITING) {
                Thread.sleep(1);
            }
        }
        synchronized (own) {
            if (!waitsWithin) {
                next.start();
                Thread.sleep(1);
            }
            own.notifyAll();
        }
        waiter = Thread.currentThread();
        underMonitor();
        for (int i = 0; i < 5; i++) {
            lock.lock();
            lock.unlock();
        }
        next.join();
    }

    private void underMonitor() {
        synchronized (monitor) {
            return;
        }
    }

    private static void enter(Object own, boolean waitsWithin) {
        synchronized (own) {
            if (waitsWithin) {
                try {
                    own.wait();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }
    }

    /** Each makes an object that is equal to the one before, and another. */
    static Stream<Arguments> equalObjects() {
        return Stream.of(arguments("fields", (Callable<?>) () -> Twin.class.getDeclaredField("number")),
                arguments("methods", (Callable<?>) () -> Twin.class.getDeclaredMethod("number")),
                arguments("constructors", (Callable<?>) () -> Twin.class.getDeclaredConstructor(int.class)),
                arguments("records", (Callable<?>) () -> new Twin(1)),
                arguments("lists", (Callable<?>) () -> new Vector<>(List.of(1))));
    }

    private record Twin(int number) {
    }

    /** As the JDK looks at a copy of a field and needs its original, which another world has locked. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("equalObjects")
    void whoHoldsAnEqualObjectWaitsForTheOther(String kind, Callable<?> source) throws Exception {
        Object mine = source.call();
        Object shared = source.call();
        assertThat(mine).isEqualTo(shared).isNotSameAs(shared);
        SimBody body = sim -> run(() -> {
            synchronized (mine) {
                synchronized (shared) {
                    return;
                }
            }
        });
        RunResult free = Worlds.run(RunOptions.of(7), body);
        waiter = null;
        Future<RunResult> held;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            synchronized (shared) {
                held = pool.submit(() -> Worlds.run(RunOptions.of(7), body));
                spinUntil(() -> waiter != null && waiter.getState() == Thread.State.BLOCKED);
            }
        }
        assertSame(free, held.get());
    }

    /** The lock of a class goes with its static state: what worlds share, they also guard together. */
    @Test
    void theLockOfASharedClassIsOneForAllWorlds() throws Exception {
        waiter = null;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            Future<RunResult> run;
            synchronized (SharedSection.class) {
                run = pool.submit(() -> Worlds.run(RunOptions.of(7), sim -> run(SharedSection::pass)));
                spinUntil(() -> run.isDone() || waiter != null && waiter.getState() == Thread.State.BLOCKED);
                assertThat(run.isDone()).as("came in").isFalse();
            }
            assertSame(Worlds.run(RunOptions.of(7), sim -> run(SharedSection::pass)), run.get());
        }
    }

    @Test
    void waitingForALockHeldOutsideKeepsTheParkingPermit() throws Exception {
        Future<RunResult> held;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            lock.lock();
            try {
                held = pool.submit(() -> Worlds.run(RunOptions.of(7).heldUp(Delays.NONE), _ -> {
                    LockSupport.unpark(Thread.currentThread());
                    waiter = Thread.currentThread();
                    lock.lock();
                    lock.unlock();
                    LockSupport.park();
                }));
                spinUntil(() -> waiter != null && LockSupport.getBlocker(waiter) != null);
            } finally {
                lock.unlock();
            }
        }
        assertThat(held.get().failure()).isEmpty();
    }

    @Test
    void aLockHeldOutsideLeavesNoTrace() throws Exception {
        RunResult free = Worlds.run(RunOptions.of(7), this::underLock);
        Future<RunResult> held;
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            lock.lock();
            try {
                held = pool.submit(() -> Worlds.run(RunOptions.of(7), this::underLock));
                spinUntil(lock::hasQueuedThreads);
            } finally {
                lock.unlock();
            }
        }
        assertSame(free, held.get());
    }

    /** Since JDK 26, a virtual thread leaves its carrier while another one initialises the class that it needs. */
    @Test
    void aClassThatIsInitialisedOutsideLeavesNoTrace() throws Exception {
        SimBody body = sim -> run(SlowInitializer::pass);
        try (ExecutorService pool = Executors.newFixedThreadPool(2)) {
            pool.execute(SlowInitializer::pass);
            SlowInitializer.Gate.BEGUN.await();
            Future<RunResult> held = pool.submit(() -> Worlds.run(RunOptions.of(7), body));
            spinUntil(() -> held.isDone() || waiter != null
                    && (Runtime.version().feature() < 26 || waiter.getState() == Thread.State.WAITING));
            boolean waited = !held.isDone();
            SlowInitializer.Gate.END.countDown();
            assertThat(waited).isTrue();
            assertSame(Worlds.run(RunOptions.of(7), body), held.get());
        }
    }

    /** The JDK's own maps are made at their first use, in whatever world that is. */
    @Tag("slow")
    @Test
    void aMapThatIsMadeOutsideLeavesNoTrace() throws Exception {
        List<String> options = Stream.concat(AnotherJvm.agent(),
                Stream.of("--add-opens=java.base/java.util.concurrent=ALL-UNNAMED")).toList();
        assertThat(AnotherJvm.run(options, HalfMadeMap.class, List.of()).succeeded()).containsExactly("courses: 1");
    }

    @Test
    void oneThatNeverComesFreeIsTheWatchdogs() throws Exception {
        CountDownLatch over = new CountDownLatch(1);
        RunOptions impatient =
                RunOptions.of(7).limited(Duration.ofSeconds(60)).watched(Duration.ofMillis(300));
        try (ExecutorService pool = Executors.newSingleThreadExecutor()) {
            CountDownLatch holds = new CountDownLatch(1);
            pool.execute(() -> {
                synchronized (monitor) {
                    holds.countDown();
                    awaitQuietly(over);
                }
            });
            holds.await();
            RunResult result;
            try {
                result = Worlds.run(impatient, this::underMonitor);
            } finally {
                over.countDown();
            }
            assertThat(result.failure()).containsInstanceOf(StuckError.class);
            assertThat(result.failure().get()).hasMessageContaining("waits for java.lang.Object")
                    .hasMessageContaining("ForeignLockTest.underMonitor");
        }
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void spinUntil(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            Thread.onSpinWait();
        }
    }

    static void assertSame(RunResult expected, RunResult actual) {
        assertThat(actual.failure()).isEmpty();
        assertThat(actual.tainted()).isFalse();
        assertThat(actual.hash()).isEqualTo(expected.hash());
        assertThat(actual.steps()).isEqualTo(expected.steps());
    }
}
