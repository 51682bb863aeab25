package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.StuckError;
import dev.detsim.api.Detsim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A thread that never reaches a scheduling point. */
@Tag("slow")
class WatchdogTest {
    @Test
    void itIsStoppedWithItsStackAndTheNextWorldRuns() {
        AtomicBoolean stop = new AtomicBoolean();
        RunResult stuck = Worlds.run(RunOptions.of(1).watched(Duration.ofMillis(300)), sim -> {
            Thread.currentThread().setName("busy");
            spinHere(stop);
        });
        assertThat(stuck.failure().orElseThrow()).isInstanceOf(StuckError.class)
                .hasMessageContaining("a thread is stuck: it reached no scheduling point in 300 ms of CPU time")
                .hasMessageContaining("busy\n").hasMessageContaining("WatchdogTest.spinHere");
        assertThat(stuck.tainted()).isFalse();
        Runs.passing(2, sim -> Thread.sleep(1_000));
        assertThat(stop.get()).isFalse();
    }

    private final Flag flag = new Flag();

    private static final class Flag {
        private boolean stop;
    }

    /** The JVM need not look at a plain field again. In a world this loop has no end; on a plain JVM it may have none. */
    @Test
    void aLoopThatWaitsForAPlainFieldIsAskedWhetherItIsVolatile() {
        RunResult stuck = Worlds.run(RunOptions.of(1).watched(Duration.ofMillis(300)), sim -> {
            long turns = 0;
            while (!flag.stop) {
                turns++;
            }
            assertThat(turns).isPositive();
        });
        assertThat(stuck.failure().orElseThrow()).hasMessageContaining("The field [stop] is not volatile, so the loop"
                + " at ");
    }

    @Test
    void severalThreadsInLoopsAreAllStopped() {
        AtomicBoolean stop = new AtomicBoolean();
        RunResult stuck = Worlds.run(RunOptions.of(2).watched(Duration.ofMillis(300)), sim -> {
            for (int i = 0; i < 3; i++) {
                new Thread(() -> spinHere(stop)).start();
            }
            Thread.sleep(1);
        });
        assertThat(stuck.failure().orElseThrow()).isInstanceOf(StuckError.class);
        assertThat(stuck.tainted()).isFalse();
    }

    @Test
    void aLoopThatCatchesAllIsStoppedToo() {
        RunResult stuck = Worlds.run(RunOptions.of(2).watched(Duration.ofMillis(300)), sim -> {
            long turns = 0;
            while (turns >= 0) {
                try {
                    turns = Math.abs(turns + 1);
                } catch (Throwable e) {
                    turns = 0;
                }
            }
        });
        assertThat(stuck.failure().orElseThrow()).isInstanceOf(StuckError.class);
        assertThat(stuck.tainted()).isFalse();
    }

    /** As long as others are at work the lock may come free: so a busy machine fails no run. */
    @Test
    void whoWaitsForWorkDoneOutsideIsNotGivenUp() throws Exception {
        Object lock = new Object();
        CountDownLatch held = new CountDownLatch(1);
        Thread worker = Thread.ofPlatform().start(() -> {
            synchronized (lock) {
                held.countDown();
                assertThat(work(500_000_000)).isNotZero();
            }
        });
        held.await();
        Simulator.seed(3).watchdog(Duration.ofMillis(200)).run(sim -> {
            synchronized (lock) {
                assertThat(Thread.holdsLock(lock)).isTrue();
            }
        });
        worker.join();
    }

    /** Takes much more processor time than the watchdog allows. */
    private static long work(long turns) {
        long bits = 1;
        for (long i = 0; i < turns; i++) {
            bits ^= bits << 13;
            bits ^= bits >>> 7;
            bits ^= bits << 17;
        }
        return bits;
    }

    @Test
    void aLoopInAnEscapeIsGivenUpToo() {
        AtomicBoolean stop = new AtomicBoolean();
        RunResult stuck = Worlds.run(RunOptions.of(4).watched(Duration.ofMillis(300)),
                sim -> Detsim.escape("to test the watchdog", () -> {
                    spinHere(stop);
                    return null;
                }));
        stop.set(true);
        assertThat(stuck.failure().orElseThrow()).isInstanceOf(StuckError.class)
                .hasMessageContaining("of CPU time").hasMessageContaining("WatchdogTest.spinHere");
    }

    @Test
    void aWatchdogWithoutTimeIsRefused() {
        assertThatThrownBy(() -> Simulator.seed(1).watchdog(Duration.ZERO))
                .hasMessage("watchdog [PT0S]: expected a positive duration");
    }

    private static void spinHere(AtomicBoolean stop) {
        long turns = 0;
        while (!stop.get()) {
            turns++;
        }
        assertThat(turns).isPositive();
    }
}
