package dev.detsim.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Node;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.run.Worlds;
import java.util.Objects;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.support.hierarchical.ThrowableCollector;

/** A kill releases locks, but runs no other cleanup that could hide a bug. */
class KilledCleanupTest {
    private final ReentrantLock lock = new ReentrantLock();
    private volatile boolean isCleanedUp;

    private static void killAfterASecond(Node.Main main) {
        assertThat(Worlds.run(RunOptions.of(RunPlan.of(0)), sim -> {
            var node = sim.node("victim").main(main);
            node.start();
            Thread.sleep(1000);
            node.kill();
        }).failure()).isEmpty();
    }

    @Test
    void aFinallyBlockThatOnlySynchronizesDoesNotRun() {
        killAfterASecond(() -> {
            try {
                Thread.sleep(60_000);
            } finally {
                synchronized (this) {
                    isCleanedUp = true;
                }
            }
        });
        assertThat(isCleanedUp).isFalse();
    }

    @Test
    void anUnlockAfterAFinallyBlockDoesNotMakeItRun() {
        killAfterASecond(() -> {
            assertThat(lock.tryLock()).isTrue();
            assertThat(lock.tryLock()).isTrue();
            try {
                Thread.sleep(60_000);
            } finally {
                isCleanedUp = lock.getHoldCount() > 0;
            }
            lock.unlock();
        });
        assertThat(isCleanedUp).isFalse();
        assertThat(lock.isLocked()).isFalse();
    }

    /** Returns what a class that keeps its handlers, as JUnit's do, catches when its thread is killed in an action. */
    private static Throwable caughtByJunit(ThrowableCollector.Executable action) {
        var collector = new ThrowableCollector(_ -> false);
        killAfterASecond(() -> collector.execute(action));
        return Objects.requireNonNull(collector.getThrowable());
    }

    @Test
    @SuppressWarnings("LockNotBeforeTry") // The lock is released and taken again, as in a wait.
    void aKillStaysAKillWhereAnUnlockFails() {
        assertThat(caughtByJunit(() -> Executors.newSingleThreadExecutor().awaitTermination(1, TimeUnit.HOURS)))
                .isInstanceOf(ProcessKilled.class);
        assertThat(caughtByJunit(() -> new DelayQueue<>().take())).isInstanceOf(ProcessKilled.class);
        assertThat(caughtByJunit(() -> {
            Lock read = new ReentrantReadWriteLock().readLock();
            read.lock();
            try {
                read.unlock();
                Thread.sleep(60_000);
                read.lock();
            } finally {
                read.unlock();
            }
        })).isInstanceOf(ProcessKilled.class);
    }

    @Test
    void aLiveThreadStillLearnsOfAWrongUnlock() {
        assertThat(caughtByJunit(lock::unlock)).isInstanceOf(IllegalMonitorStateException.class);
    }

    @Test
    void aLockThatALiveThreadHasLeakedStaysHeld() {
        killAfterASecond(() -> {
            Thread.ofPlatform().start(lock::lock).join();
            Thread.sleep(60_000);
        });
        assertThat(lock.isLocked()).isTrue();
    }
}
