package dev.detsim.runner.explain.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Cut;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Stop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AttemptsTest {
    private static final RunPlan PASSING = stopping(8, 0);
    private static final RunPlan FAILING = stopping(7, 1);

    private final List<RunPlan> runs = new ArrayList<>();
    private final Attempts attempts =
            new Attempts((plan, _) -> run(plan), run -> !run.passed(), Duration.ZERO, () -> 0);

    private static RunPlan stopping(long step, long point) {
        return RunPlan.of(1).cut(Cut.at(step).stopping(new Stop("test.1/2", point, 1000, Optional.empty())));
    }

    private RunResult run(RunPlan plan) {
        runs.add(plan);
        return new RunResult(1,
                plan.threads().equals(FAILING.threads()) ? Optional.of(new AssertionError()) : Optional.empty(), 1, 1,
                1,
                Recording.NONE, new TreeMap<>(), List.of(), Map.of());
    }

    @Test
    void aPassingPlanDoesNotHideItsFailingNeighbour() {
        assertThat(attempts.fails(PASSING)).isFalse();
        assertThat(attempts.fails(FAILING)).isTrue();
    }

    @Test
    void aPassingPlanRunsOnce() {
        assertThat(attempts.fails(PASSING)).isFalse();
        assertThat(attempts.fails(stopping(8, 0))).isFalse();
        assertThat(runs).hasSize(1);
    }
}
