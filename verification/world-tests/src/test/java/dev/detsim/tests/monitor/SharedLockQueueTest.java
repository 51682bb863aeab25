package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.tests.kernel.OutsideWaiters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Threads of one world queue for a {@code ReentrantLock}, with threads of other worlds between them. Each world runs as it does alone. */
class SharedLockQueueTest {
    private static final int WORLDS = 3;
    private static final int SEEDS = Integer.getInteger("queue.seeds", 6);
    private static final int THREADS = 3;
    private static final int SECTIONS = 10;
    private static final long SECTION_NANOS = 20_000;

    /** A way to acquire the lock. */
    enum Use {
        LOCK, TRY_LOCK, TIMEOUT, CONDITION
    }

    static Stream<Arguments> uses() {
        return Stream.of(Use.values()).flatMap(use -> Stream.of(Arguments.of(use, false), Arguments.of(use, true)));
    }

    @Tag("slow")
    @ParameterizedTest(name = "{0}, fair: {1}")
    @MethodSource("uses")
    void parallelWorldsRunAsIfAlone(Use use, boolean isFair) throws Exception {
        var lock = new ReentrantLock(isFair);
        SimBody body = _ -> contend(lock, use);
        List<RunResult> alone = sweep(body);
        assertThat(alone).extracting(RunResult::hash).doesNotHaveDuplicates();
        try (ExecutorService pool = Executors.newFixedThreadPool(WORLDS)) {
            Callable<List<RunResult>> sweep = () -> sweep(body);
            for (Future<List<RunResult>> parallel : pool.invokeAll(Collections.nCopies(WORLDS, sweep))) {
                for (int seed = 0; seed < SEEDS; seed++) {
                    ForeignLockTest.assertSame(alone.get(seed), parallel.get().get(seed));
                }
            }
        }
    }

    private static List<RunResult> sweep(SimBody body) {
        List<RunResult> results = new ArrayList<>();
        for (long seed = 0; seed < SEEDS; seed++) {
            results.add(Simulator.seed(seed).result(body));
        }
        return results;
    }

    private static void contend(ReentrantLock lock, Use use) throws Exception {
        Condition condition = lock.newCondition();
        Callable<Boolean> worker = () -> {
            for (int i = 0; i < SECTIONS; i++) {
                section(lock, condition, use);
            }
            return true;
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(THREADS)) {
            for (Future<Boolean> result : pool.invokeAll(Collections.nCopies(THREADS, worker))) {
                result.get();
            }
        }
    }

    private static void section(ReentrantLock lock, Condition condition, Use use) throws InterruptedException {
        boolean isAcquired = use == Use.TRY_LOCK ? lock.tryLock()
                : use == Use.TIMEOUT && lock.tryLock(SECTION_NANOS * 3 / 2, TimeUnit.NANOSECONDS);
        if (!isAcquired) {
            lock.lock();
        }
        try {
            LockSupport.parkNanos(SECTION_NANOS);
            if (use == Use.CONDITION) {
                signalAndAwait(lock, condition);
            }
        } finally {
            lock.unlock();
        }
    }

    @SuppressWarnings("WaitNotInLoop") // Both a signal and a timeout are to end the wait.
    private static void signalAndAwait(ReentrantLock lock, Condition condition) throws InterruptedException {
        lock.lock();
        try {
            condition.signal();
            condition.awaitNanos(SECTION_NANOS * 3 / 2);
            assertThat(lock.getHoldCount()).isEqualTo(2);
        } finally {
            lock.unlock();
        }
    }

    /** The JDK signals only the first thread in the queue, which here is outside the world. */
    @ParameterizedTest(name = "fair: {0}")
    @ValueSource(booleans = {false, true})
    void aWaiterBehindAnOutsideThreadIsSignalledByItsOwnWorld(boolean isFair) throws Exception {
        var lock = new ReentrantLock(isFair);
        RunResult alone = Simulator.seed(1).delays(Delays.NONE).result(_ -> handOver(lock, 0));
        var outside = new Thread(() -> {
            while (!lock.isLocked()) {
                Thread.onSpinWait();
            }
            pass(lock);
        });
        outside.start();
        RunResult disturbed = Simulator.seed(1).delays(Delays.NONE).result(_ -> handOver(lock, 1));
        outside.join();
        ForeignLockTest.assertSame(alone, disturbed);
    }

    private static void handOver(ReentrantLock lock, int outsideWaiters) throws InterruptedException {
        var next = new Thread(() -> pass(lock));
        lock.lock();
        try {
            OutsideWaiters.await(lock, outsideWaiters);
            next.start();
            Thread.sleep(1);
        } finally {
            lock.unlock();
        }
        next.join();
    }

    private static void pass(ReentrantLock lock) {
        lock.lock();
        try {
            assertThat(lock.getHoldCount()).isOne();
        } finally {
            lock.unlock();
        }
    }

    @Test
    void tryLockFailsAtOnceIfAThreadOutsideAllWorldsHoldsTheLock() {
        var lock = new ReentrantLock();
        lock.lock();
        try {
            Simulator.seed(1).run(_ -> assertThat(lock.tryLock() || lock.tryLock(0, TimeUnit.SECONDS)).isFalse());
        } finally {
            lock.unlock();
        }
    }
}
