package dev.detsim.runner.explain;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.explain.shrink.NoResultException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Skips the episodes before the one that failed. This comes before all other shrinking: listed faults have fixed times, which no longer fit once an
 * episode is gone, whereas the seed chooses the same faults for an episode whenever it starts.
 */
record EpisodeSkipper(FailedTest test, Experiments experiments) {
    /** Without the earlier episodes the threads interleave differently, so several schedules are tried. */
    private static final int SCHEDULES = 6;

    /** Returns a run that fails in the same way with none of the earlier episodes, or else with the last 1, 3, 7 and so on. */
    Optional<Experiments.Planned> skipEarlier(Experiments.Planned failed) {
        int episode = failed.run().counters().getOrDefault(CounterNames.UNFINISHED_EPISODE, 0L).intValue();
        List<String> operations =
                episode > 1 ? PlanText.parseWithFirstTurns(failed.plan()).operations().orElse(List.of()) : List.of();
        for (int kept = 1; kept < episode; kept *= 2) {
            var skipped = IntStream.rangeClosed(1, episode - kept).mapToObj(RunPlan::episodeName)
                    .collect(Collectors.toSet());
            var shorter =
                    test.options().plan().doing(operations.stream().filter(name -> !skipped.contains(name)).toList());
            for (int variant = 0; variant < (kept == 1 ? SCHEDULES : 1)
                    && experiments.stages().usedShare() < 1; variant++) {
                var again = run(shorter.scheduled(shorter.threads().withVariant(variant)));
                if (again.isPresent()) {
                    return again;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Experiments.Planned> run(RunPlan plan) {
        return NoResultException.orEmpty(() -> experiments.runWithPlan(test.subject(), test.options().planned(plan)))
                .filter(again -> test.failsAlikeIn(again.run()));
    }
}
