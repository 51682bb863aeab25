package dev.detsim.tests.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.StuckError;
import dev.detsim.core.plan.CutOff;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.RunStatus;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A run with a cut-off time ends at that time, wherever it is, and is otherwise the same run. */
class CutOffTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration SOON = Duration.ofMillis(200);
    private static final RunOptions ENDLESS = RunOptions.of(1).limited(Duration.ofDays(36_000)).watched(NEVER);

    @Test
    void endsARunThatMakesSteps() {
        assertCutOff(Worlds.run(ENDLESS.cutOffAfter(new CutOff(NEVER, SOON)), _ -> {
            while (true) {
                Thread.sleep(1);
            }
        }));
    }

    @Tag("slow")
    @Test
    void endsAStepThatOnlyComputes() {
        assertCutOff(Worlds.run(ENDLESS.cutOffAfter(new CutOff(SOON, NEVER)), _ -> {
            long odd = 1;
            while (odd != 0) {
                odd += 2;
            }
        }));
    }

    /** A slow machine needs more time to reach the teardown. */
    @Test
    void keepsAFailureWhoseTeardownDoesNotEnd() {
        var failures =
                IntStream.range(0, 8).mapToObj(doublings -> new CutOff(NEVER, SOON.multipliedBy(1L << doublings)))
                        .map(time -> Worlds.run(ENDLESS.cutOffAfter(time), _ -> {
                            Worlds.failing(new AssertionError("the bug"));
                            while (true) {
                                Thread.sleep(1);
                            }
                        }).failure().orElseThrow());

        assertThat(failures.filter(failure -> !(failure instanceof StuckError)).findFirst()).get().asString()
                .contains("the bug");
    }

    private static void assertCutOff(RunResult run) {
        assertThat(run.status()).isEqualTo(RunStatus.CUT_OFF);
        assertThat(run.failure()).get().isInstanceOf(StuckError.class);
        assertThat(run.leftovers()).isEmpty();
    }

    @Test
    void changesNothingInARunThatEndsInTime() {
        SimBody body = _ -> Thread.ofPlatform().start(Thread::yield).join();
        var run = Worlds.run(ENDLESS.cutOffAfter(new CutOff(NEVER, NEVER)), body);

        assertThat(run.status()).isEqualTo(RunStatus.ENDED);
        assertThat(run.hash()).isEqualTo(Worlds.run(ENDLESS, body).hash());
    }
}
