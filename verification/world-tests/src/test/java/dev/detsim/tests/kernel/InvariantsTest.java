package dev.detsim.tests.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.InvariantViolation;
import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.api.Detsim;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import org.junit.jupiter.api.Test;

/** When the loop checks what must always hold. */
class InvariantsTest {
    private static final int NAPS = 100;

    @Test
    void eachStepIsFollowedByOneCheck() {
        long[] checks = {0};
        RunResult run = Runs.passing(1, sim -> {
            sim.always("counted", () -> ++checks[0] > 0);
            for (int i = 0; i < NAPS; i++) {
                Thread.sleep(1);
            }
        });
        assertThat(checks[0]).isBetween((long) NAPS, run.steps());
    }

    private static void assertViolated(SimBody body) {
        for (int seed = 0; seed < 10; seed++) {
            assertThat(Worlds.run(RunOptions.of(seed), body).failure()).get().isInstanceOf(InvariantViolation.class);
        }
    }

    @Test
    void aViolationEndsTheRunBeforeTheNextTimer() {
        var run = Worlds.run(RunOptions.of(1), sim -> {
            sim.always("never", () -> false);
            Thread.sleep(50_000);
        });
        assertThat(run.failure()).get().isInstanceOf(InvariantViolation.class);
        assertThat(run.nanos()).isLessThan(1_000_000_000L);
    }

    @Test
    void theLastStepIsChecked() {
        assertViolated(sim -> {
            boolean[] ok = {true};
            sim.always("ok", () -> ok[0]);
            ok[0] = false;
        });
    }

    @Test
    void aPeriodicInvariantIsCheckedAtTheEnd() {
        assertViolated(sim -> {
            boolean[] ok = {true};
            sim.always("ok", 1000, () -> ok[0]);
            Thread other = Thread.ofPlatform().start(() -> ok[0] = false);
            other.join();
        });
    }

    @Test
    void anInlineInvariantCountsInTheLastStepAndInAnEscape() {
        assertViolated(_ -> Detsim.always(false, "ok"));
        assertViolated(_ -> Detsim.escape("test", () -> {
            Detsim.always(false, "ok");
            return 0;
        }));
    }

    @Test
    void killingTheNodesAtTheEndViolatesNothing() {
        assertThat(Worlds.run(RunOptions.of(1), sim -> {
            var server = sim.node("server").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
            sim.always("the server runs", server::isRunning);
            Thread.sleep(1);
        }).failure()).isEmpty();
    }
}
