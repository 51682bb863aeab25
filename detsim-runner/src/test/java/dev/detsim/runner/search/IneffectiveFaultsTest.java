package dev.detsim.runner.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.ScriptedCounters;
import dev.detsim.runner.common.RealClocks;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.plan.SweepPlan;
import dev.detsim.runner.run.Listener;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.run.Tally;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

class IneffectiveFaultsTest {
    private static final String CALL = "hold at VoteTest.java:31";
    private static final String CALLS = ScriptedCounters.CALLS + CALL;

    @Test
    void namesTheKindAndWhatToDo() {
        assertThat(IneffectiveFaults
                .message(tally(50, Map.of("drawn.kill", 2L, "drawn.pause", 1L, "effective.pause", 1L))))
                .contains(
                        "injected faults had no effect in 50 seeds: [kill], injected 100 times. Expected at least one effect"
                                + " from each fault kind that is injected 50 times or more in a sweep of 50 seeds or more. Keep"
                                + " the nodes busy while faults are injected, or remove this kind from your Faults.");
    }

    @Test
    void whereLinksAreCutThatNobodyUsesItSaysWhichNodesAreMissing() {
        assertThat(IneffectiveFaults.message(tally(50, Map.of("drawn.partition", 2L, "segments", 1L))).orElseThrow())
                .contains(
                        "from your Faults. Partitions and slow links affect only the links between the nodes that you pass"
                                + " to sim.faults, so also pass the nodes that they talk to.");
    }

    @Test
    void kindThatWasNeverDrawnNeedsNoEffect() {
        var tally = tally(50, Map.of("drawn.kill", 0L));
        assertThat(IneffectiveFaults.message(tally)).isEmpty();
        assertThat(IneffectiveFaults.forgiven(tally)).isEmpty();
    }

    /** A fault may well miss once, or 49 times: that proves nothing, and is said. */
    @Test
    void badLuckFailsNoSweep() {
        assertForgiven(tally(60, seed -> Map.of("drawn.kill", seed == 7 ? 1L : 0L)), "[kill], injected once");
        assertForgiven(tally(60, seed -> Map.of("drawn.kill", seed < 49 ? 1L : 0L)), "[kill], injected 49 times");
        assertThat(IneffectiveFaults.message(tally(60, seed -> Map.of("drawn.kill", seed < 50 ? 1L : 0L))))
                .isPresent();
    }

    @Test
    void whereNothingIsWrittenOrSentNothingCanFail() {
        assertForgiven(tally(50, Map.of("drawn.disk-stall", 2L)), "[disk-stall], injected 100 times");
        assertThat(IneffectiveFaults.message(tally(50, Map.of("drawn.disk-stall", 2L, "disk writes", 1L)))).isPresent();
        assertForgiven(tally(50, Map.of("drawn.loss", 2L)), "[loss], injected 100 times");
        assertThat(IneffectiveFaults.message(tally(50, Map.of("drawn.loss", 2L, "segments", 1L)))).isPresent();
    }

    @Test
    void bandwidthMustHaveAnEffectOnlyIfPacketsCarryBytes() {
        assertForgiven(tally(50, Map.of("drawn.bandwidth", 2L, "segments", 1L)), "[bandwidth], injected 100 times");
        assertThat(IneffectiveFaults.message(tally(50, Map.of("drawn.bandwidth", 2L, "segments", 1L, "bytes", 1L))))
                .isPresent();
    }

    @Test
    void errorRepliesWithoutEffectFailASweepThatHasNoOtherFaults() {
        assertThat(IneffectiveFaults
                .message(tally(50, Map.of("drawn.error-reply", 2L, "drawn.kill", 0L, "connections", 1L))).orElseThrow())
                .contains("[error-reply], injected 100 times", "only plain HTTP/1.1 calls");
        assertForgiven(tally(50, Map.of("drawn.error-reply", 2L)), "[error-reply], injected 100 times");
        assertForgiven(
                tally(50, Map.of("drawn.error-reply", 2L, "connections", 1L, "drawn.kill", 1L, "effective.kill", 1L)),
                "[error-reply], injected 100 times");
    }

    @Test
    void shortSweepIsNotJudged() {
        assertForgiven(tally(49, Map.of("drawn.kill", 2L)), "[kill], injected 98 times");
    }

    @Test
    void aScriptedFaultThatNeverMeetsTrafficFailsASweepOfFiftySeeds() {
        var tally = tally(50, Map.of(CALLS, 1L));

        assertThat(IneffectiveFaults.message(tally).orElseThrow())
                .startsWith("faults that the test asks for met no traffic in 50 seeds: [" + CALL + "]. Expected");
        assertThat(IneffectiveFaults.kinds(tally)).containsExactly(CALL);
        assertThat(IneffectiveFaults.forgiven(tally)).isEmpty();
    }

    @Test
    void aScriptedFaultMayMissItsTrafficInSomeSeeds() {
        var tally = tally(100, seed -> Map.of(CALLS, 1L, ScriptedCounters.MET + CALL, seed == 77 ? 1L : 0L));

        assertThat(IneffectiveFaults.message(tally)).isEmpty();
        assertThat(IneffectiveFaults.forgiven(tally)).isEmpty();
        assertThat(IneffectiveFaults.hasSuspect(tally)).isFalse();
    }

    @Test
    void aScriptedFaultMayMeetItsTrafficOnlyInASearch() {
        var tally = tally(50, Map.of(CALLS, 1L));
        tally.addCountedElsewhere(Set.of(ScriptedCounters.MET + CALL));

        assertThat(IneffectiveFaults.message(tally)).isEmpty();
    }

    @Test
    void aShortSweepFailsOnlyIfEveryCallWasFutile() {
        String futile = ScriptedCounters.futile(CALL) + "it selects nothing";

        assertThat(IneffectiveFaults.message(tally(2, Map.of(CALLS, 1L, futile, 1L))).orElseThrow())
                .contains("in 2 seeds: [" + CALL + "], because it selects nothing. Expected");
        assertForgiven(tally(2, seed -> Map.of(CALLS, 1L, futile, seed)), "[" + CALL + "]");
        assertForgiven(tally(49, Map.of(CALLS, 2L)), "[" + CALL + "]");
        assertThat(IneffectiveFaults.hasSuspect(tally(2, Map.of(CALLS, 1L)))).isTrue();
    }

    private static void assertForgiven(Tally tally, String kinds) {
        assertThat(IneffectiveFaults.message(tally)).isEmpty();
        assertThat(IneffectiveFaults.forgiven(tally))
                .hasValue("these faults had no effect, so the sweep did not test them: " + kinds);
    }

    private static Tally tally(int seeds, Map<String, Long> counters) {
        return tally(seeds, _ -> counters);
    }

    private static Tally tally(int seeds, LongFunction<Map<String, Long>> counters) {
        var each = RunOptions.of(0);
        return new Sweep(new SweepPlan(Seeds.range(0, seeds), each, 1, 1), RealClocks.real(), patient())
                .run((options, _) -> new RunResult(options.seed(), Optional.empty(), 1, 1, 1,
                        Recording.NONE, new TreeMap<>(counters.apply(options.seed())), List.of(), Map.of()), _ -> {},
                        _ -> Optional.empty())
                .tally();
    }

    private static Listener patient() {
        return new Listener() {
            @Override
            public void went(Tally tally) {
            }

            @Override
            public Duration patience() {
                return Duration.ofMinutes(1);
            }
        };
    }
}
