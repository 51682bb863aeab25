package dev.detsim.runner.jvm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Outline;
import dev.detsim.core.trace.ProbedTrace;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Trace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first difference between two runs is found in what they have recorded, without repeating either. */
class OutlinesTest {
    private static final int EVENTS = 5_000;
    private static final int NONE = -1;

    /** Every tenth event starts a step of thread 7; the event numbered {@code odd} is a disk access instead. */
    private static RunResult run(Trace trace, int events, int odd) {
        for (int i = 1; i <= events; i++) {
            if (i % 10 == 1 && i != odd) {
                trace.fold(Kind.STEP, 7, i);
            } else {
                trace.fold(i == odd ? Kind.DISK : Kind.DRAW, i);
            }
        }
        return new RunResult(1, Optional.empty(), 1, 1, trace.hash(), new Recording(List.of(), 0, trace.folds()),
                new TreeMap<>(), List.of(), Map.of());
    }

    private static RunResult run(int events, int odd) {
        return run(new Trace(), events, odd);
    }

    private static Optional<Divergence> difference(RunResult one, RunResult other, Side... sides) {
        return Outlines.difference(new Outlines.Run("one", one), new Outlines.Run("other", other), List.of(sides));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 1_024, 1_025, EVENTS})
    void namesTheEventWithItsStepAndThread(int odd) {
        var found = difference(run(EVENTS, NONE), run(EVENTS, odd)).orElseThrow();
        assertThat(found.index()).isEqualTo(found.from()).isEqualTo(odd);
        assertThat(found.one().event()).contains(new Outline.Event((odd + 9) / 10, 7, Kind.DRAW));
        assertThat(found.other().event()).contains(new Outline.Event((odd + 9) / 10, 7, Kind.DISK));
    }

    @Test
    void equalRunsHaveNoDifferenceAndAShorterOneDiffersAtItsEnd() {
        assertThat(difference(run(EVENTS, NONE), run(EVENTS, NONE))).isEmpty();
        var found = difference(run(EVENTS, NONE), run(100, NONE)).orElseThrow();
        assertThat(found.index()).isEqualTo(101);
        assertThat(found.other().event()).isEmpty();
    }

    @Test
    void rerunAddsDetailsOnlyToTheRunThatItRepeats() {
        var side = new Side("here", probe -> run(
                new ProbedTrace(probe, (_, _) -> new Fold.Place(1, 2, "n/main", List.of("frame"))), EVENTS, NONE));
        var found = difference(run(EVENTS, 42), run(EVENTS, NONE), side).orElseThrow();
        assertThat(found.one().fold()).isEmpty();
        assertThat(found.other().fold().map(Fold::index)).contains(42L);
    }

    @Test
    void thinnedOutlineCanBeComparedWithAFullOne() {
        var found = difference(Outlines.thinned(run(EVENTS, NONE), 128), run(EVENTS, 1_000)).orElseThrow();
        assertThat(List.of(found.from(), found.index())).containsExactly(961L, 1_024L);
    }

    @Test
    void outlineTravelsInMessagesButIsNotStoredForAPassedRun() throws Exception {
        var run = run(EVENTS, NONE);
        var sent = (List<?>) Codec.decoded(Codec.encoded(List.of(run)));
        assertThat(Outlines.of((RunResult) sent.getFirst()).size()).isEqualTo(EVENTS);
        assertThat(Outlines.of((RunResult) Codec.decoded(Codec.encoded(run))).size()).isZero();
    }
}
