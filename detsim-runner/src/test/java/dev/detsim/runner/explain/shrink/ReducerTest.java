package dev.detsim.runner.explain.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.Hint;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Strike;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ReducerTest {
    private static final String PLAN = """
            seed 8
            date 2025-01-01T00:00:00Z
            processors 4
            time-limit 600s
            disks random
            faults listed
            fault kill n1 at 1.25s for 0.6s
            fault pause n2 at 1.5s for 0.2s
            switches random
            delays listed
            delay at 7 for 25000ns
            delay at 1207 for 25000ns
            schedule listed
            turn test.1/0 65ns 4
            """;
    private static final String LESS =
            PLAN.lines().filter(line -> !line.matches("fault kill .*|delay at 7 .*|schedule .*|turn .*"))
                    .map(line -> line + "\n").collect(Collectors.joining()) + "schedule random\n";
    private static final RunResult FAILED = result("lost 3 writes");
    private static final FaultEvent PAUSE = fault("fault pause n2 at 1.5s for 0.2s");

    private static FaultEvent fault(String line) {
        return PlanText.parse("faults listed\n" + line).faults().orElseThrow().getFirst();
    }

    private static RunResult result(String failure) {
        return new RunResult(8, Optional.of(failure).filter(text -> !text.isEmpty()).map(AssertionError::new), 1, 1, 1,
                Recording.NONE, new TreeMap<>(), List.of(), Map.of());
    }

    private static boolean isSame(RunResult first, RunResult second) {
        var one = first.failure().orElseThrow();
        var other = second.failure().orElseThrow();
        return symptom(one).equals(symptom(other));
    }

    private static String symptom(Throwable thrown) {
        return String.valueOf(thrown.getMessage()).replaceAll("\\d", "#");
    }

    /** Fails as the first run did where the pause and the second hold-up meet. */
    private static RunResult run(RunPlan plan) {
        assertThat(plan.threads().turns()).isEmpty();
        var text = PlanText.of(plan);
        return result(text.contains("pause n2") && text.contains("at 1207") ? "lost 5 writes"
                : text.contains("kill") ? "another failure" : "");
    }

    @Test
    void saysWhichFaultsAndHoldUpsAreNeeded() {
        var reduction = shrink(new Reducer((plan, _) -> run(plan), ReducerTest::isSame, () -> 0), PLAN).get();
        assertThat(reduction).usingRecursiveComparison().ignoringFields("run", "plan", "cause").isEqualTo(
                new Reduction(4, 2, 0, 0, List.of(), List.of(new NeededFault(PAUSE, Optional.empty())), List.of(),
                        FAILED, "", true, Cause.UNKNOWN));
        assertThat(reduction.plan()).startsWith("# trace hash 0000000000000001, written by detsim ")
                .contains("\nseed 8\nfailure java.lang.AssertionError ").endsWith(LESS.substring("seed 8".length()));
    }

    /** The plan that is kept names the place where a fault has struck, if it fails alike there. */
    @Test
    void namesPlacesWhereThatFailsAlike() {
        var place = "fault pause n2 before write 3 in com.acme.Log.append for 0.1s";
        var strikes = List.of(new Strike(PAUSE, fault(place), "write log at com.acme.Log.append"));
        var reduction = reduced(strikes, ReducerTest::run);
        assertThat(reduction.faults())
                .containsExactly(new NeededFault(PAUSE, Optional.of("write log at com.acme.Log.append")));
        assertThat(reduction.plan()).contains("\n" + place + "\n").doesNotContain("at 1.5s");
        assertThat(reduced(strikes, _ -> result("")).plan()).doesNotContain(place)
                .contains("\nfault pause n2 at 1.5s for 0.2s\n");
    }

    private static Optional<Reduction> shrink(Reducer reducer, String plan) {
        return reducer.shrink(FAILED, plan).flatMap(shrunk -> shrunk.record().map(shrunk::withCause));
    }

    @Test
    void aCandidateWithoutAResultIsNotTakenForAPass() {
        Reducer.Runner runner = (plan, _) -> {
            if (!PlanText.of(plan).contains("kill")) {
                throw new NoResultException("its JVM died");
            }
            return run(plan);
        };
        assertThat(shrink(new Reducer(runner, ReducerTest::isSame, () -> 0), PLAN)).get()
                .matches(reduction -> reduction.needed() == 3 && !reduction.isDone());
    }

    @Test
    void theSmallestTriggerSurvivesTheLossOfItsRecording() {
        Reducer.Runner runner = (plan, recording) -> {
            if (recording.isPresent()) {
                throw new NoResultException("its time is over");
            }
            return run(plan);
        };
        assertThat(shrink(new Reducer(runner, ReducerTest::isSame, () -> 0), PLAN)).get()
                .matches(reduction -> reduction.needed() == 2);
    }

    private static Reduction reduced(List<Strike> strikes, Function<RunPlan, RunResult> byPlace) {
        Reducer.Runner runner = (plan, recording) -> {
            var isPlaced = plan.faults().orElseThrow().stream().anyMatch(fault -> fault.place().isPresent());
            var run = isPlaced ? byPlace.apply(plan) : run(plan);
            return recording.isEmpty() ? run
                    : new RunResult(8, run.failure(), 1, 1, 1, Recording.NONE.struck(strikes), new TreeMap<>(),
                            List.of(),
                            Map.of());
        };
        return shrink(new Reducer(runner, ReducerTest::isSame, () -> 0), PLAN).orElseThrow();
    }

    /** Fails wherever thread 1 makes room for thread 2, as the run did that had neither faults nor hold-ups. */
    @Test
    void saysWhichSwitchesAreNeeded() {
        var needed = "delay test.1/1 at 7 for test.1/2";
        List<Disturbance> switches = List.of(Delay.preemption(new Hint.ThreadPoint("test.1/0", 3), "test.1/1"),
                Delay.preemption(new Hint.ThreadPoint("test.1/1", 7), "test.1/2"),
                Delay.preemption(new Hint.ThreadPoint("test.1/2", 4), "test.1/1"));
        Reducer.Runner runner = (plan, recording) -> new RunResult(8,
                !plan.threads().isCalm() || PlanText.of(plan).contains(needed) ? FAILED.failure() : Optional.empty(),
                1, 1, 1, recording.isEmpty() ? Recording.NONE : Recording.NONE.switched(switches), new TreeMap<>(),
                List.of(), Map.of());
        var races =
                "seed 8\nswitches accesses 8 starts 4 others 16 with plain memory\ndelays listed\nschedule listed\n"
                        + "turn test.1/1 65ns 4\nturn test.1/2 65ns 4\n";
        assertThat(Reducer.canReduce(FAILED, races)).isTrue();
        assertThat(shrink(new Reducer(runner, ReducerTest::isSame, () -> 0), races)).get()
                .matches(reduction -> reduction.all() == 0 && reduction.needed() == 0 && reduction.switches() == 1)
                .extracting(Reduction::plan).asString()
                .endsWith("\nswitches accesses 0 starts 0 others 0 with plain memory\ndelays listed\n" + needed
                        + "\nschedule calm\n");
    }

    @Test
    void aRunOfOneThreadHasNothingToLeaveOut() {
        assertThat(Reducer.canReduce(FAILED, "seed 8\nschedule listed\nturn test.1/0 65ns 4\nturn test.1/0 65ns 4\n"))
                .isFalse();
    }

    @Test
    void saysThatTheTimeWasOver() {
        assertThat(shrink(new Reducer((plan, _) -> run(plan), ReducerTest::isSame, () -> 1), PLAN)).get()
                .matches(reduction -> reduction.needed() == 4 && !reduction.isDone());
    }

    @Test
    void saysNothingOfWhatIsNotTheSameWhenItRunsAgain() {
        assertThat(shrink(new Reducer((_, _) -> result(""), ReducerTest::isSame, () -> 0), PLAN)).isEmpty();
    }
}
