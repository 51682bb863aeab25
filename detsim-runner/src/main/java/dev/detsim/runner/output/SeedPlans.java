package dev.detsim.runner.output;

import dev.detsim.runner.common.WholeFile;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.plan.Trial;
import java.io.IOException;

/** Keeps the plan of each reported seed in the build directory, for a later replay of that seed that no longer fails. */
final class SeedPlans {
    private SeedPlans() {
    }

    /**
     * Saves the plan of a finding if that is a seed. A replay does not shrink, so it leaves the plan of a sweep that has found the same failure.
     *
     * @param unshrunk the plan to save if there is no minimal one
     */
    static void save(Trial trial, Occurrence finding, Explanation explanation, String unshrunk) {
        var run = explanation.first();
        var file = FailureFiles.seedPlan(trial, run.seed(), explanation.test())
                .filter(_ -> finding.origin() instanceof Occurrence.Seed && run.steps() > 0);
        try {
            if (file.isPresent() && !(trial.settings().mode().isReplay() && KeptPlan.states(file.get(), run))) {
                WholeFile.write(file.get(), KeptPlan.text(trial, explanation, unshrunk));
            }
        } catch (IOException e) {
            trial.warn("cannot save the plan of this seed for its replays: " + e);
        }
    }
}
