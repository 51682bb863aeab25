package dev.detsim.tests.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.core.vm.HasInbox;
import dev.detsim.core.vm.Inbox;
import dev.detsim.core.vm.SimThread;
import java.lang.reflect.Method;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A thread outside the world releases a monitor first, and lists its successor afterwards. The entry can therefore arrive whatever the
 * successor is doing by then. These tests add such an entry to the world's inbox, and expect an unchanged run.
 */
class StaleWakeupTest {
    private static final int SEEDS = 20;
    private static final int INCREMENTS = 1_000;

    /** What the listed thread is doing. The test's own thread waits, and a worker runs. */
    enum Listed {
        RUNNING, JOINING, PARKED, BLOCKED
    }

    @ParameterizedTest
    @EnumSource
    void aStaleEntryAddsNoStep(Listed listed) {
        for (long seed = 0; seed < SEEDS; seed++) {
            RunResult undisturbed = run(seed, listed, false);
            assertThat(undisturbed.failure()).isEmpty();
            ForeignLockTest.assertSame(undisturbed, run(seed, listed, true));
        }
    }

    private static RunResult run(long seed, Listed listed, boolean addsEntry) {
        return Simulator.seed(seed).delays(Delays.NONE).result(_ -> {
            Object waiting = current();
            var monitor = new Object();
            var entered = new CountDownLatch(1);
            var done = new CountDownLatch(1);
            var worker = new Thread(() -> {
                synchronized (monitor) {
                    entered.countDown();
                    work(listed == Listed.RUNNING ? current() : waiting, addsEntry);
                }
                done.countDown();
            });
            worker.start();
            entered.await();
            if (listed == Listed.PARKED) {
                done.await();
            } else if (listed == Listed.BLOCKED) {
                synchronized (monitor) {
                    monitor.notifyAll();
                }
            }
            worker.join();
        });
    }

    @SuppressWarnings("UnnecessaryAsync") // Each increment is a scheduling point.
    private static void work(Object listed, boolean addsEntry) {
        var count = new AtomicInteger();
        for (int i = 0; i < INCREMENTS; i++) {
            if (i == INCREMENTS / 2) {
                list(listed, addsEntry);
            }
            count.incrementAndGet();
        }
    }

    private static Object current() {
        try {
            Class<?> carrier = Class.forName("java.lang.DetsimCarrier");
            return carrier.getField("current").get(carrier.getMethod("current").invoke(null));
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot find the running thread", e);
        }
    }

    /** Makes the same calls with and without an entry, so that both runs have the same scheduling points. */
    private static void list(Object thread, boolean addsEntry) {
        try {
            Inbox inbox = ((HasInbox) thread.getClass().getField("world").get(thread)).inbox();
            Method add = Inbox.class.getDeclaredMethod("add", SimThread.class);
            add.setAccessible(true);
            add.invoke(addsEntry ? inbox : new Inbox(), thread);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot add to the inbox", e);
        }
    }
}
