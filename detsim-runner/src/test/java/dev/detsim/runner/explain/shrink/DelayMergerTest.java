package dev.detsim.runner.explain.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Recording;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class DelayMergerTest {
    private static final String PLAN = """
            format 6
            delays listed
            delay test at read a #1 in C.d() visit 1 for 100ns
            delay test at read a #1 in C.d() visit 2 for 200ns
            delay test at read a #1 in C.d() visit 3 for 300ns
            delay test at read a #1 in C.d() visit 4 for 400ns
            delay test at read b #1 in C.d() visit 1 for 5000ns
            """;

    /** Returns the delays that are left if only the runs whose delays match the condition fail. */
    private static List<String> merged(Predicate<List<Delay>> fails) {
        Reducer.Runner runner = (plan, _) -> new RunResult(0,
                fails.test(plan.threads().holdUps().orElseThrow()) ? Optional.of(new AssertionError())
                        : Optional.empty(),
                1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), Map.of());
        var plan = PlanText.parse(PLAN);
        return new DelayMerger(new Attempts(runner, run -> !run.passed(), Duration.ZERO, () -> 0))
                .merge(new Trigger(plan, Part.allOf(plan))).delays().stream().map(Delay::line).toList();
    }

    @Test
    void theDelaysOfOneSiteBecomeOneOfTheSameTotal() {
        assertThat(merged(delays -> delays.stream().mapToLong(Delay::nanos).sum() == 6000)).containsExactly(
                "delay test at read a #1 in C.d() visit 1 for 1000ns",
                "delay test at read b #1 in C.d() visit 1 for 5000ns");
    }

    @Test
    void halvesAreMergedIfTheWholeNoLongerFails() {
        assertThat(merged(delays -> delays.size() >= 3)).containsExactly(
                "delay test at read a #1 in C.d() visit 1 for 300ns",
                "delay test at read a #1 in C.d() visit 3 for 700ns",
                "delay test at read b #1 in C.d() visit 1 for 5000ns");
    }

    /** Returns attempts in which each run fails, and exceeds the delay budget by one nanosecond for each delay fewer than five. */
    private static Attempts excessiveWhenMerged() {
        Reducer.Runner runner = (plan, _) -> new RunResult(0, Optional.of(new AssertionError()), 1, 1, 1,
                Recording.NONE,
                new TreeMap<>(
                        Map.of(CounterNames.EXCESS_DELAY_NANOS, 5L - plan.threads().holdUps().orElseThrow().size())),
                List.of(), Map.of());
        return new Attempts(runner, run -> !run.passed(), Duration.ZERO, () -> 0);
    }

    @Test
    void aMergedDelayMustNotExceedTheDelayBudget() {
        var plan = PlanText.parse(PLAN);
        assertThat(new DelayMerger(excessiveWhenMerged()).merge(new Trigger(plan, Part.allOf(plan))).delays())
                .hasSize(5);
    }

    @Test
    void theExcessOfTheOriginalRunIsAllowedEvenIfItsPlanHasAlreadyRun() {
        var attempts = excessiveWhenMerged();
        var plan = PlanText.parse(PLAN.substring(0, PLAN.lastIndexOf("delay test")));
        attempts.allowDelaysOf(attempts.result(plan).orElseThrow());
        assertThat(attempts.fails(plan)).isTrue();
        assertThat(new DelayMerger(attempts).merge(new Trigger(plan, Part.allOf(plan))).delays()).hasSize(4);
    }

    @Test
    void nothingIsMergedIfEachDelayIsNeeded() {
        assertThat(merged(delays -> delays.size() == 5)).hasSize(5);
    }
}
