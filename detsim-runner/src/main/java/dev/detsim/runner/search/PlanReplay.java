package dev.detsim.runner.search;

import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SavedPlan;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.plan.UndisturbedRun;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.sweep.FailureKind;
import java.nio.file.Path;
import java.util.Optional;

/** Searches for the failure of {@code detsim.plan}. If there is none, the {@link SeedSearch} shows the run that passes. */
public final class PlanReplay implements Search, SeedSearch.Source {
    private final Path file;
    private final Planner planner;
    private Optional<RunPlan> shown = Optional.empty();

    public PlanReplay(Path file, Planner planner) {
        this.planner = planner;
        this.file = file;
    }

    @Override
    public Check check() {
        return Check.CORPUS;
    }

    @Override
    public Coverage run(Runs runs) {
        try (var own = runs.of(runs.trial())) {
            var plan = new SavedPlanRuns(own, file, planner);
            if (plan.saved().mayHaveFailed()) {
                var result = plan.search(first -> PlanSearch.asEdited(plan.saved(), first));
                // A fix can remove the place of a fault. In a plan that a user has written or edited, a missed place is an error.
                boolean isOutdated = FailureKind.MISSED_PLACE.ended(result.run())
                        && plan.saved().origin() == SavedPlan.Origin.UNCHANGED;
                if (isOutdated) {
                    runs.trial().warn(
                            "the run that follows has none of the plan's faults and delays. To verify a fix, use detsim.prove");
                }
                shown = Optional
                        .of(isOutdated ? UndisturbedRun.of(RunOptions.of(result.plan())).plan() : result.plan());
            }
        }
        return runs.coverage();
    }

    @Override
    public Optional<Trial> seeds(Trial trial) {
        return Optional.of(shown.map(trial::with).orElse(trial));
    }
}
