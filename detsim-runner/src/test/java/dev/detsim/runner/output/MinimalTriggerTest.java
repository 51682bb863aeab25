package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.Named;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.Replay;
import dev.detsim.runner.explain.Stage;
import dev.detsim.runner.explain.StageGap;
import dev.detsim.runner.explain.StageGap.Reason;
import dev.detsim.runner.explain.shrink.Cause;
import dev.detsim.runner.explain.shrink.NeededFault;
import dev.detsim.runner.explain.shrink.Reduction;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Rarity;
import dev.detsim.runner.finding.TestRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinimalTriggerTest {
    private static final long SECOND = 1_000_000_000;
    private static final RunResult RUN = run(List.of());
    private static final FaultEvent KILL = new FaultEvent(FaultKind.KILL, SECOND, 2 * SECOND, List.of("n1"), 0);
    private static final NeededFault TIMED_KILL = new NeededFault(KILL, Optional.empty());
    private static final TraceEvent PREEMPTION = interruption(new Payload.Preemption("n1/reader", Location.UNKNOWN));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 1 | 22   | 0 | 0 | 0  | 1 fault (shrunk from 22 faults and delays)
            0 | 1 | 1    | 0 | 0 | 0  | 1 injected delay
            1 | 3 | 1234 | 0 | 0 | 0  | 1 fault, 2 injected delays (shrunk from 1,234 faults and delays)
            0 | 0 | 22   | 0 | 0 | 0  | no injected fault or delay; the seed also fails without them
            0 | 0 | 22   | 2 | 0 | 0  | 2 preemptions (shrunk from 22 faults and delays)
            0 | 0 | 0    | 1 | 0 | 0  | 1 preemption
            2 | 2 | 22   | 1 | 1 | 40 | 2 faults, 1 preemption, 1 operation (shrunk from 22 faults and delays, 40 operations)
            0 | 0 | 0    | 0 | 2 | 2  | 2 operations
            0 | 0 | 0    | 0 | 0 | 40 | no injected fault or delay; the seed also fails without them
            """)
    void theFirstLineCountsWhatRemains(int faults, int needed, int all, int preemptions, int operations,
            int allOperations, String summary) {
        var minimal = new Reduction(all, needed, preemptions, allOperations, Collections.nCopies(operations, "order"),
                Collections.nCopies(faults, TIMED_KILL), List.of(), RUN, "", true, Cause.UNKNOWN);
        assertThat(section(minimal, 4).lines().findFirst()).hasValue("Minimal trigger: " + summary);
    }

    @Test
    void listsFaultsThenDelaysThenOperations() {
        var faults = List.of(TIMED_KILL, new NeededFault(KILL, Optional.of("rename b.new -> b")));
        var delays = List.of(interruption(new Payload.Delay(5_000_000, false, Location.UNKNOWN)), PREEMPTION);
        assertThat(section(
                new Reduction(3, 3, 1, 2, List.of("put", "get"), faults, delays, RUN, "", true, Cause.UNKNOWN), 10))
                .isEqualTo("""
                        Minimal trigger: 2 faults, 1 injected delay, 1 preemption, 2 operations
                          at 1 s: n1 is killed, and restarts 2 s later
                          n1 is killed, and restarts 2 s later
                            just before rename b.new -> b
                          thread n1/writer is delayed for 5 ms
                          thread n1/writer is preempted by n1/reader
                          operations put, get""");
    }

    @Test
    void countsEveryRecordedPreemptionAndCutsALongList() {
        var minimal =
                new Reduction(0, 0, 1, 0, List.of(), List.of(), Collections.nCopies(5, PREEMPTION), RUN, "", true,
                        Cause.UNKNOWN);
        assertThat(section(minimal, 1)).isEqualTo("""
                Minimal trigger: 5 preemptions
                  thread n1/writer is preempted by n1/reader
                  … and 4 more""");
    }

    @Test
    void aRepeatedDelaySaysHowOftenAndHowLongInTotal() {
        var delay = interruption(new Payload.Delay(5_000_000, false, Location.UNKNOWN)).repeated(50);
        assertThat(section(
                new Reduction(1, 1, 0, 0, List.of(), List.of(), List.of(delay), RUN, "", true, Cause.UNKNOWN), 4))
                .endsWith("thread n1/writer is delayed for 5 ms (50 times, 250 ms in total)");
    }

    @Test
    void saysThatShrinkingDidNotFinish() {
        assertThat(
                section(new Reduction(9, 2, 0, 0, List.of(), List.of(), List.of(), RUN, "", false, Cause.UNKNOWN), 4))
                .isEqualTo("Minimal trigger: 2 injected delays (shrunk from 9 faults and delays); "
                        + "shrinking ran out of time, so a smaller trigger may exist (raise detsim.explain)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1554 | not found; shrinking ran out of time, and has removed nothing from 1,554 faults and delays (raise detsim.explain)
            1500 | 1,500 injected delays (shrunk from 1,554 faults and delays); shrinking ran out of time, so a smaller trigger may exist (raise detsim.explain)
            """)
    void listsNoArbitraryDelays(int left, String text) {
        var delays = List.of(interruption(new Payload.Delay(5_000_000, false, Location.UNKNOWN)));
        assertThat(section(new Reduction(1554, left, 0, 0, List.of(), List.of(), delays, RUN, "", false, Cause.UNKNOWN),
                4))
                .isEqualTo("Minimal trigger: " + text);
    }

    @Test
    void namesTheBudgetIfThatHasStoppedShrinking() {
        var unfinished = new Reduction(9, 2, 0, 0, List.of(), List.of(), List.of(), RUN, "", false, Cause.UNKNOWN);
        assertThat(MinimalTrigger.of(failure(RUN, Optional.of(unfinished), Reason.OUT_OF_BUDGET), 4))
                .endsWith("(raise detsim.budget)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            SINGLE_SEED  | not computed for a single seed; to shrink it, run with -Ddetsim.base=8 -Ddetsim.seeds=2
            OUT_OF_TIME  | not computed, because the CPU time for shrinking ran out; raise detsim.explain
            OUT_OF_BUDGET | not computed, because the time for this report ran out; raise detsim.budget
            SKIPPED      | not computed, because of a reason
            NO_RESULT    | not computed, because shrinking did not finish
            ERROR        | not computed, because shrinking did not finish
            """)
    void saysWhyThereIsNoTrigger(Reason gap, String reason) {
        assertThat(MinimalTrigger.of(failure(RUN, Optional.empty(), gap), 4)).isEqualTo("Minimal trigger: " + reason);
    }

    @Test
    void doesNotBlameTheInterleavingIfTheRunHadAFault() {
        var crash = new TraceEvent(1, 1, "n1", "", Kind.PROCESS,
                new Payload.ProcessChange(Payload.ProcessChange.Transition.CRASHED, "is killed"),
                TraceEvent.Reach.NONE);
        assertThat(MinimalTrigger.of(failure(run(List.of(crash)), Optional.empty()), 4))
                .isEqualTo(
                        "Minimal trigger: no random fault or delay; the run still has the faults that the test injects itself");
        assertThat(MinimalTrigger.of(failure(RUN, Optional.empty()), 4))
                .endsWith("no injected fault or delay; the seed's interleaving or random values cause the failure");
        var minimal = new Reduction(3, 0, 0, 0, List.of(), List.of(), List.of(), run(List.of(crash)), "", true,
                Cause.UNKNOWN);
        assertThat(section(minimal, 4)).isEqualTo(
                "Minimal trigger: no random fault or delay; the run still has the faults that the test injects itself");
    }

    private static String section(Reduction minimal, int most) {
        return MinimalTrigger.of(minimal.isDone() ? failure(RUN, Optional.of(minimal))
                : failure(RUN, Optional.of(minimal), Reason.OUT_OF_TIME), most);
    }

    private static Explanation failure(RunResult run, Optional<Reduction> trigger, Reason... gaps) {
        return new Explanation(
                new Failure(Named.of(MinimalTriggerTest.class, "test"), run, List.of(), Optional.empty()),
                TestRecord.WHOLE, Replay.inFreshJvm(run, Optional.empty()), trigger, Optional.empty(), Optional.empty(),
                Stream.of(gaps).map(reason -> new StageGap(Stage.SHRINKING, reason, "of a reason")).toList(),
                Optional.empty(), Rarity.UNKNOWN);
    }

    private static RunResult run(List<TraceEvent> events) {
        return new RunResult(8, Optional.of(new AssertionError("broken")), 1, SECOND, 1,
                new Recording(events, events.size(), Folds.NONE), new TreeMap<>(), List.of(), Map.of());
    }

    private static TraceEvent interruption(Payload payload) {
        return new TraceEvent(1, 1, "n1", "writer", Kind.HOLD_UP, payload, TraceEvent.Reach.NONE);
    }
}
