package dev.detsim.tests.verdict;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.detsim.Delays;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** Flaky tests whose one assertion fails for a second cause once they are {@linkplain Triggers#isEdited edited}. */
class CauseSamples {
    private final boolean isEdited = Triggers.isEdited();
    private final AtomicInteger count = new AtomicInteger();

    private List<Thread> startAdding(boolean isRacy) {
        Runnable task = () -> {
            for (int n = 0; n < 5; n++) {
                if (isRacy) {
                    count.set(count.get() + 1);
                } else {
                    count.incrementAndGet();
                }
            }
        };
        return List.of(Thread.ofPlatform().start(task), Thread.ofPlatform().start(task));
    }

    private static void join(List<Thread> threads) throws InterruptedException {
        for (var thread : threads) {
            thread.join();
        }
    }

    @Simulation
    void delayThenRace() throws InterruptedException {
        startAdding(isEdited);
        Thread.sleep(1);
        assertEquals(10, count.get());
    }

    @Simulation
    void raceThenDelay() throws InterruptedException {
        var late = new AtomicInteger();
        var worker = Thread.ofPlatform().start(() -> List.of(1, 2, 3, 4).forEach(late::addAndGet));
        Thread.sleep(1);
        join(isEdited ? List.of() : List.of(worker));
        int seen = late.get();
        Triggers.inTwoThreads(() -> count.set(count.get() + 1));
        assertEquals(12, seen + count.get());
    }

    @Simulation
    void marginShrinks() throws InterruptedException {
        Thread.ofPlatform().start(() -> {
            LockSupport.parkNanos(isEdited ? 19_000_000 : 0);
            List.of(1, 2, 3, 4).forEach(count::addAndGet);
        });
        Thread.sleep(20);
        assertEquals(10, count.get());
    }

    @Simulation
    void inputThenRace(Sim sim) throws InterruptedException {
        join(startAdding(isEdited));
        assertEquals(sim.seed() % 10 == 0 ? 11 : 10, count.get());
    }

    @Simulation(delays = Delays.ALWAYS)
    void wakeupThenRace() throws InterruptedException {
        var isDone = new AtomicBoolean();
        var waiter = Thread.currentThread();
        Thread.ofPlatform().start(() -> {
            for (long end = System.nanoTime() + 60_000_000_000L; System.nanoTime() < end;) {
                LockSupport.parkNanos(end - System.nanoTime());
            }
            isDone.set(true);
            LockSupport.unpark(waiter);
        });
        LockSupport.park();
        join(startAdding(isEdited));
        assertEquals(10, isDone.get() ? count.get() : 0);
    }

    /** A kill makes the server start twice, and a pause makes it miss a tick. */
    private boolean isHarmed(Sim sim, boolean mindsKills, Duration lease) throws InterruptedException {
        var isLate = new AtomicBoolean();
        Node server = sim.node("server").main(() -> {
            count.incrementAndGet();
            while (true) {
                Duration before = sim.now();
                Thread.sleep(25);
                isLate.compareAndSet(false, sim.now().minus(before).compareTo(lease) > 0);
            }
        }).start();
        sim.faults(Faults.swarm().only(FaultKind.KILL, FaultKind.PAUSE), List.of(server));
        Thread.sleep(2_000);
        sim.heal();
        Thread.sleep(100);
        return (mindsKills && count.get() > 1) || isLate.get();
    }

    @Simulation(delays = Delays.NONE)
    void killThenPause(Sim sim) throws InterruptedException {
        assertFalse(isHarmed(sim, true, Duration.ofMillis(isEdited ? 100 : 100_000)));
    }

    @Simulation(delays = Delays.NONE)
    void leaseShrinks(Sim sim) throws InterruptedException {
        assertFalse(isHarmed(sim, false, Duration.ofMillis(isEdited ? 40 : 600)));
    }

    @Simulation(delays = Delays.NONE)
    void killOrPause(Sim sim) throws InterruptedException {
        assertFalse(isHarmed(sim, true, Duration.ofMillis(100)));
    }

    /** The faults are harmless, but removing them changes the schedule. */
    @Simulation
    void raceThenKill(Sim sim) throws InterruptedException {
        boolean isHarmed = isHarmed(sim, isEdited, Duration.ofHours(1));
        var hits = new AtomicInteger();
        Triggers.inTwoThreads(() -> hits.set(hits.get() + 1));
        assertFalse(isHarmed || hits.get() != 2);
    }

    /** The default order runs {@code test} before {@code write}. */
    static class OrderThenAlways {
        private static boolean isPolluted;

        @Test
        void test() {
            assertFalse(isPolluted || Triggers.isEdited());
        }

        @Test
        void write() {
            isPolluted = true;
        }
    }
}
