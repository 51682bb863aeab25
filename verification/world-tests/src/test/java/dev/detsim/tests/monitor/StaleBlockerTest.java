package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.DeadlockError;
import dev.detsim.Node;
import dev.detsim.Simulator;
import dev.detsim.tests.twin.TwinTest;
import java.time.Duration;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** A thread can wait for a monitor while it still has a park blocker. The VM then does not say which monitor it waits for. */
class StaleBlockerTest {
    @TwinTest(seeds = 5)
    void aThreadWithABlockerWaitsForAMonitor() throws InterruptedException {
        var monitor = new StringBuilder();
        var waiter = new Thread(() -> {
            LockSupport.setCurrentBlocker("stale");
            synchronized (monitor) {
                monitor.append("waiter");
            }
        });
        synchronized (monitor) {
            waiter.start();
            while (waiter.getState() != Thread.State.BLOCKED) {
                Thread.onSpinWait();
            }
            monitor.append("owner, ");
        }
        waiter.join();

        assertThat(monitor).hasToString("owner, waiter");
    }

    @TwinTest(seeds = 5)
    void aThreadWithABlockerReturnsFromWait() throws InterruptedException {
        var monitor = new StringBuilder();
        synchronized (monitor) {
            LockSupport.setCurrentBlocker("stale");
            new Thread(() -> {
                synchronized (monitor) {
                    monitor.append("notified");
                    monitor.notifyAll();
                }
            }).start();
            while (monitor.isEmpty()) {
                monitor.wait();
            }
            LockSupport.setCurrentBlocker(null);
        }

        assertThat(monitor).hasToString("notified");
    }

    @Test
    void aDeadlockOfSuchThreadsFails() {
        var result = Simulator.seed(1).result(_ -> {
            var first = new Object();
            var second = new Object();
            var other = new Thread(() -> lockBoth(second, first));
            other.start();
            lockBoth(first, second);
        });

        assertThat(result.failure()).containsInstanceOf(DeadlockError.class);
    }

    private static void lockBoth(Object outer, Object inner) {
        synchronized (outer) {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            LockSupport.setCurrentBlocker("stale");
            synchronized (inner) {
                LockSupport.setCurrentBlocker(null);
            }
        }
    }

    /** The kill unwinds the consumer from its queue, and a thread locks its own object when it ends. */
    @Test
    void aKilledThreadEndsWhileAnotherHoldsItsObject() {
        var result = Simulator.seed(1).run(sim -> {
            Node node = sim.node("server").main(() -> {
                var consumer = new Thread(StaleBlockerTest::consume);
                consumer.start();
                new Thread(() -> hold(consumer)).start();
            }).start();
            Thread.sleep(1000);
            node.kill();
            assertThat(node.isRunning()).isFalse();
        });

        assertThat(result.leftovers()).isEmpty();
    }

    private static void consume() {
        try {
            new LinkedBlockingQueue<>().take();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static void hold(Object monitor) {
        synchronized (monitor) {
            LockSupport.parkNanos(Duration.ofHours(1).toNanos());
        }
    }
}
