package dev.detsim.runner.failure;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.identity.FailureIdentity;
import dev.detsim.runner.trial.PlanFile;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Skips the episodes before the one that failed. This comes before all other shrinking: listed faults have fixed times, which no longer fit once an
 * episode is gone, whereas the seed chooses the same faults for an episode whenever it starts.
 *
 * @param options the options of the failing seed
 */
record EpisodeSkipper(RunOptions options, Function<RunOptions, RunResult> runner, BooleanSupplier isOver, FailureIdentity identity) {
    /** Without the earlier episodes the threads interleave differently, so several schedules are tried. */
    private static final int SCHEDULES = 6;

    /** A failing run, with the plan that lists all its choices. */
    record PlannedFailure(RunResult run, String plan) {
    }

    /** Returns a run that fails in the same way with none of the earlier episodes, or else with the last 1, 3, 7 and so on. */
    Optional<PlannedFailure> skipEarlier(RunResult failed, String plan) {
        int episode = failed.counters().getOrDefault(CounterNames.UNFINISHED_EPISODE, 0L).intValue();
        List<String> operations =
                episode > 1 ? PlanText.parseWithFirstTurns(plan).operations().orElse(List.of()) : List.of();
        for (int kept = 1; kept < episode; kept *= 2) {
            var skipped = IntStream.rangeClosed(1, episode - kept).mapToObj(RunPlan::episodeName)
                    .collect(Collectors.toSet());
            var shorter = options.plan().doing(operations.stream().filter(name -> !skipped.contains(name)).toList());
            for (int variant = 0; variant < (kept == 1 ? SCHEDULES : 1) && !isOver.getAsBoolean(); variant++) {
                var again = run(shorter.scheduled(shorter.threads().withVariant(variant)));
                if (again.run.failure().filter(other -> identity.areSame(failed.failure().orElseThrow(), other))
                        .isPresent()) {
                    return Optional.of(again);
                }
            }
        }
        return Optional.empty();
    }

    private PlannedFailure run(RunPlan plan) {
        try (var file = new PlanFile()) {
            var run = runner.apply(options.planned(plan).planWrittenTo(file.name()));
            return new PlannedFailure(run, PlanFile.read(file.name()));
        }
    }
}
