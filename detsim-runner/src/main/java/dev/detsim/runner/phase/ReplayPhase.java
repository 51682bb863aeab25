package dev.detsim.runner.phase;

import dev.detsim.core.plan.PlanSearch;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import java.nio.file.Path;
import java.util.Optional;

/** Searches for the failure of {@code detsim.plan}. If there is none, the {@link SeedPhase} shows the run that passes. */
public final class ReplayPhase implements Phase, SeedPhase.Source {
    private final Path file;
    private Optional<RunPlan> shown = Optional.empty();

    public ReplayPhase(Path file) {
        this.file = file;
    }

    @Override
    public Check check() {
        return Check.CORPUS;
    }

    @Override
    public Coverage run(Runs runs) {
        try (var own = runs.of(runs.trial())) {
            var plan = new SavedPlanRuns(own, file);
            if (plan.saved().mayHaveFailed()) {
                shown = Optional.of(plan.search(first -> PlanSearch.asEdited(plan.saved(), first)).plan());
            }
        }
        return runs.coverage();
    }

    @Override
    public Optional<Trial> seeds(Trial trial) {
        return Optional.of(shown.map(trial::with).orElse(trial));
    }
}
