package dev.detsim.runner.output.viewer;

import static dev.detsim.core.trace.Payload.ProcessChange.Transition.CRASHED;
import static dev.detsim.core.trace.Payload.ProcessChange.Transition.ENDED;
import static dev.detsim.core.trace.Payload.ProcessChange.Transition.NONE;
import static dev.detsim.core.trace.Payload.ProcessChange.Transition.PAUSED;
import static dev.detsim.core.trace.Payload.ProcessChange.Transition.RESUMED;
import static dev.detsim.core.trace.Payload.ProcessChange.Transition.STARTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.FaultChange;
import dev.detsim.core.trace.Payload.FaultChange.Cut;
import dev.detsim.core.trace.Payload.ProcessChange;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.runner.output.viewer.Span.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SpansTest {
    private final Spans spans = new Spans();

    private static TraceEvent event(int step, Kind kind, Payload payload) {
        return new TraceEvent(step, 0, "a", "", kind, payload, Reach.NONE);
    }

    private void process(Transition... transitions) {
        for (Transition transition : transitions) {
            spans.add(event(1, Kind.PROCESS, new ProcessChange(transition, transition.name())));
        }
    }

    private static Span span(State state, String node, int from, int to, String words) {
        return new Span(state, node, from, to, words);
    }

    @Test
    void aNodeIsDownWithoutAProcess() {
        spans.add(event(1, Kind.STEP, new Payload.ThreadStarted()));
        process(STARTED, CRASHED, CRASHED, STARTED, NONE, ENDED);
        assertThat(spans.all(List.of("a", "b"))).containsExactlyInAnyOrder(span(State.DOWN, "a", 0, 1, "not started"),
                span(State.DOWN, "a", 2, 3, "CRASHED"), span(State.DOWN, "a", 3, 4, "CRASHED"),
                span(State.DOWN, "a", 6, 7, "ENDED"), span(State.DOWN, "b", 0, 7, "not started"));
    }

    @Test
    void aPauseEndsWithItsProcess() {
        process(STARTED, PAUSED, RESUMED, PAUSED, CRASHED);
        assertThat(spans.all(List.of("a"))).filteredOn(span -> span.state() == State.PAUSED)
                .containsExactly(span(State.PAUSED, "a", 1, 2, "PAUSED"), span(State.PAUSED, "a", 3, 4, "PAUSED"));
    }

    @Test
    void onlyADelayOfAWholeProcessPausesItsNode() {
        spans.add(new TraceEvent(1, 10, "a", "main", Kind.HOLD_UP, new Payload.Delay(10, true, Location.UNKNOWN),
                new Reach("", 20)));
        spans.add(new TraceEvent(2, 19, "b", "main", Kind.HOLD_UP, new Payload.Delay(1, false, Location.UNKNOWN),
                new Reach("", 20)));
        spans.add(new TraceEvent(3, 21, "b", "main", Kind.STEP, "resumes"));
        assertThat(spans.all(List.of())).containsExactly(span(State.PAUSED, "a", 0, 2, "injected delay"));
    }

    /** Each letter of a group is a node. */
    private void cut(int step, String one, String other, boolean begins) {
        var cut = new Cut(nodes(one), nodes(other));
        spans.add(event(step, Kind.FAULT, new FaultChange(one + "|" + other, begins, Optional.of(cut))));
    }

    private static List<String> nodes(String letters) {
        return letters.chars().mapToObj(Character::toString).toList();
    }

    private List<Span> cutOff() {
        return spans.all(List.of()).stream().filter(span -> span.state() == State.CUT).toList();
    }

    @Test
    void thoseAreCutOffWhoAreFewer() {
        cut(1, "a", "bc", true);
        cut(2, "a", "bc", false);
        cut(3, "ab", "cd", true);
        assertThat(cutOff()).containsExactlyInAnyOrder(span(State.CUT, "a", 0, 1, "from b, c"),
                span(State.CUT, "a", 2, 3, "from c, d"), span(State.CUT, "b", 2, 3, "from c, d"),
                span(State.CUT, "c", 2, 3, "from a, b"), span(State.CUT, "d", 2, 3, "from a, b"));
    }

    @Test
    void whoStillReachesAMajorityIsNotCutOff() {
        cut(1, "a", "bd", true);
        cut(1, "e", "dc", true);
        cut(1, "b", "c", true);
        assertThat(cutOff()).isEmpty();
    }

    @Test
    void whosePacketsAllGetLostIsCutOff() {
        cut(1, "a", "", true);
        cut(1, "a", "b", true);
        cut(2, "a", "", false);
        cut(3, "a", "b", false);
        assertThat(cutOff()).containsExactlyInAnyOrder(span(State.CUT, "a", 1, 3, "from all nodes"),
                span(State.CUT, "b", 1, 3, "from a"));
    }

    @Test
    void otherFaultsCutNobodyOff() {
        spans.add(event(1, Kind.FAULT, new FaultChange("partition between [a] and [b]", true, Optional.empty())));
        spans.add(event(1, Kind.FAULT, new Payload.DataLoss(List.of())));
        assertThat(spans.all(List.of())).singleElement().matches(span -> span.state() == State.FAULT);
    }

    @Test
    void ofFaultsThatAreAlikeOneEnds() {
        cut(1, "a", "", true);
        cut(1, "a", "", true);
        cut(1, "a", "", false);
        assertThat(spans.all(List.of())).extracting(Span::to).containsExactlyInAnyOrder(2, 3, 3);
    }

    @Test
    void rewordingDoesNotChangeTheSpans() {
        assertThat(spansWithoutWords("is killed", "partition between [a] and [b, c]")).hasSize(4)
                .isEqualTo(spansWithoutWords("is resumed", "any other text ends"));
    }

    private static List<Span> spansWithoutWords(String crash, String fault) {
        var worded = new Spans();
        Optional<Cut> cut = Optional.of(new Cut(nodes("a"), nodes("bc")));
        worded.add(event(1, Kind.PROCESS, new ProcessChange(STARTED, crash)));
        worded.add(event(2, Kind.FAULT, new FaultChange(fault, true, cut)));
        worded.add(event(3, Kind.FAULT, new Payload.Text(fault + " begins")));
        worded.add(event(4, Kind.PROCESS, new ProcessChange(CRASHED, crash)));
        worded.add(event(5, Kind.FAULT, new FaultChange(fault, false, cut)));
        return worded.all(List.of("a")).stream().map(s -> span(s.state(), s.node(), s.from(), s.to(), "")).toList();
    }
}
