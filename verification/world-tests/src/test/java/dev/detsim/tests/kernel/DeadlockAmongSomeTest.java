package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.junit.jupiter.api.Test;

/** Threads that wait for each other's locks for ever fail a run in which all others go on and the body passes. */
class DeadlockAmongSomeTest {
    private static final String AMONG =
            "deadlock: some threads wait for each other's locks forever, while other threads still run\n";

    /** Two threads that take two locks in two orders, with a pause between. */
    private static void opposed(Lock one, Lock other) {
        new Thread(() -> nested(one, other), "alice").start();
        new Thread(() -> nested(other, one), "bob").start();
    }

    private static void nested(Lock outer, Lock inner) {
        outer.lock();
        pause(10);
        inner.lock();
    }

    private static void nested(Object outer, Object inner) {
        synchronized (outer) {
            pause(10);
            synchronized (inner) {
                inner.notifyAll();
            }
        }
    }

    private static void monitors() {
        Object one = new Object();
        Object other = new Object();
        new Thread(() -> nested(one, other), "alice").start();
        new Thread(() -> nested(other, one), "bob").start();
    }

    private static void pause(long millis) {
        try {
            Thread.sleep(millis);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aCycleComesBeforeTheFailureOfATestThatHasWaitedForIt() {
        var timeout = new AssertionError("the threads did not finish");
        Throwable failure = Simulator.seed(0).delays(Delays.NONE).result(_ -> {
            monitors();
            pause(1000);
            throw timeout;
        }).failure().orElseThrow();

        assertThat(failure).hasMessageStartingWith(AMONG).hasSuppressedException(timeout);
    }

    @Test
    void aCycleOfMonitorsFailsARunThatPasses() {
        assertThat(Runs.failing(1, sim -> {
            monitors();
            pause(100);
        })).isInstanceOf(DeadlockError.class).hasMessageStartingWith(AMONG)
                .hasMessageContaining("test/alice BLOCKED\n    waits for java.lang.Object, owned by test/bob\n")
                .hasMessageContaining("test/bob BLOCKED\n    waits for java.lang.Object, owned by test/alice\n")
                .hasMessageContaining("DeadlockAmongSomeTest.nested(DeadlockAmongSomeTest.java:")
                .message().doesNotContain("test/main");
    }

    @Test
    void aCycleOfLocksDoesToo() {
        assertThat(Runs.failing(2, sim -> {
            opposed(new ReentrantLock(), new ReentrantReadWriteLock().writeLock());
            pause(100);
        })).isInstanceOf(DeadlockError.class).hasMessageStartingWith(AMONG)
                .hasMessageContaining("ReentrantReadWriteLock$NonfairSync, owned by test/bob\n")
                .hasMessageContaining("ReentrantLock$NonfairSync, owned by test/alice\n");
    }

    @Test
    void aThreadThatWaitsToBeNotifiedIsPartOfTheCycleIfNobodyCanNotifyIt() {
        assertThat(Runs.failing(3, sim -> {
            compileWait();
            Object one = new Object();
            Object other = new Object();
            new Thread(() -> nestedWait(one, other), "alice").start();
            pause(5);
            new Thread(() -> nested(other, one), "bob").start();
            pause(100);
        })).isInstanceOf(DeadlockError.class).hasMessageStartingWith(AMONG);
    }

    /** The VM then no longer tells what a thread waits for in {@code Object.wait}. */
    private static void compileWait() throws InterruptedException {
        Object nobody = new Object();
        synchronized (nobody) {
            for (int i = 0; i < 20_000; i++) {
                nobody.wait(1);
            }
        }
    }

    private static void nestedWait(Object outer, Object inner) {
        synchronized (outer) {
            synchronized (inner) {
                try {
                    inner.wait();
                } catch (InterruptedException e) {
                    throw new AssertionError(e);
                }
            }
        }
    }

    @Test
    void itIsFoundWhenItsProcessIsKilled() {
        assertThat(Runs.failing(4, sim -> {
            var node = sim.node("n").main(() -> {
                monitors();
                pause(10_000);
            }).start();
            pause(100);
            node.kill();
            pause(100);
        })).isInstanceOf(DeadlockError.class).hasMessageContaining("n/alice BLOCKED");
    }

    @Test
    void itIsSaidRatherThanThatTheTimeIsOver() {
        SimBody stuck = sim -> {
            monitors();
            pause(Duration.ofHours(1).toMillis());
        };
        assertThat(Worlds.run(RunOptions.of(5).limited(Duration.ofSeconds(5)), stuck).failure()).get()
                .isInstanceOf(DeadlockError.class);
    }

    @Test
    void theThreadBeanFindsThemToo() {
        assertThat(Runs.failing(6, sim -> {
            monitors();
            opposed(new ReentrantLock(), new ReentrantLock());
            pause(100);
            assertThat(ManagementFactory.getThreadMXBean().findMonitorDeadlockedThreads()).hasSize(2);
            assertThat(ManagementFactory.getThreadMXBean().findDeadlockedThreads()).hasSize(4);
        })).isInstanceOf(DeadlockError.class);
    }

    /** The twin that must pass: each of these threads gets on by itself, or waits for one that does. */
    @Test
    void whoWaitsForAWhileOrForSomebodyWhoGoesOnIsNotDeadlocked() {
        for (long seed = 0; seed < 20; seed++) {
            assertThat(Worlds.run(RunOptions.of(seed), DeadlockAmongSomeTest::impatient).failure()).isEmpty();
        }
    }

    private static void impatient(Sim sim) {
        ReentrantLock one = new ReentrantLock();
        ReentrantLock other = new ReentrantLock();
        new Thread(() -> tried(one, other)).start();
        new Thread(() -> tried(other, one)).start();
        new Thread(() -> nested(new ReentrantLock(), one)).start();
        pause(30);
    }

    private static void tried(ReentrantLock outer, ReentrantLock inner) {
        outer.lock();
        pause(10);
        try {
            if (inner.tryLock(1, TimeUnit.HOURS)) {
                inner.unlock();
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
