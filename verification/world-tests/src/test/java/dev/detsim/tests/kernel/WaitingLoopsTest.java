package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.TimeLimitError;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the loops of a program that only wait reach the model of them, whose own tests stand beside it. */
class WaitingLoopsTest {
    private static final long SECOND = 1_000_000_000;

    /** One loop waits for a time, the other for what the first does then. */
    @Tag("slow")
    @Test
    void whatLoopsWaitForIsNotMissed() {
        RunResult run = Runs.passing(2, _ -> {
            AtomicBoolean done = new AtomicBoolean();
            Thread yielding = new Thread(() -> {
                long end = System.nanoTime() + SECOND;
                while (System.nanoTime() < end) {
                    Thread.yield();
                }
                done.set(true);
            });
            yielding.start();
            while (!done.get()) {
                Thread.onSpinWait();
            }
        });
        assertThat(run.nanos()).isBetween(SECOND, SECOND + SECOND / 100);
    }

    /** Wherever it runs, it fails at the same turn of the loop. */
    @Tag("slow")
    @Test
    void loopThatNothingEndsIsReported() {
        for (int i = 0; i < 2; i++) {
            RunResult run = Worlds.run(RunOptions.of(3).limited(Duration.ofSeconds(10)), _ -> {
                AtomicBoolean done = new AtomicBoolean();
                while (!done.get()) {
                    Thread.onSpinWait();
                }
            });
            assertThat(run.failure()).get().isInstanceOf(TimeLimitError.class);
            assertThat(run.failure().get()).hasMessageContaining("WaitingLoopsTest");
            assertThat(run.tainted()).isFalse();
        }
    }

    @Test
    void whoIsInterruptedMayGoOnFirst() {
        boolean[] first = new boolean[2];
        for (long seed = 0; seed < 100; seed++) {
            Runs.passing(seed, _ -> {
                AtomicBoolean after = new AtomicBoolean();
                Thread sleeper = new Thread(() -> {
                    try {
                        Thread.sleep(1_000);
                    } catch (InterruptedException e) {
                        first[after.get() ? 1 : 0] = true;
                    }
                });
                sleeper.start();
                Thread.sleep(1);
                sleeper.interrupt();
                after.set(true);
                sleeper.join();
            });
        }
        assertThat(first).containsExactly(true, true);
    }
}
