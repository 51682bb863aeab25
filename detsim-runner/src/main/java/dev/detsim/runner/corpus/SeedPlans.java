package dev.detsim.runner.corpus;

import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.report.Explanation;
import dev.detsim.runner.report.FailureFiles;
import dev.detsim.runner.sweep.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the plan of each reported seed in the build directory, for a later replay of that seed that no longer fails. */
public final class SeedPlans {
    private SeedPlans() {
    }

    /**
     * Saves the plan of a finding if that is a seed. A replay does not shrink, so it leaves the plan of a sweep that has found the same failure.
     *
     * @param unshrunk the plan to save if there is no minimal one
     */
    public static void save(Trial trial, Occurrence finding, Explanation explanation, String unshrunk) {
        var run = explanation.first();
        var file = file(trial, run.seed(), explanation.test())
                .filter(_ -> finding.origin() instanceof Occurrence.Seed && run.steps() > 0);
        try {
            if (file.isPresent() && !(trial.settings().mode().isReplay() && KeptPlan.states(file.get(), run))) {
                WholeFile.write(file.get(), KeptPlan.text(trial, explanation, unshrunk));
            }
        } catch (IOException e) {
            trial.warn("cannot save the plan of this seed for its replays: " + e);
        }
    }

    /** Returns the saved plans of a seed, for the tests with these IDs. It leaves out those that would judge a run otherwise than the trial does. */
    public static List<Path> of(Trial trial, long seed, Stream<String> tests) {
        return tests.flatMap(test -> file(trial, seed, test).stream()).filter(Files::isRegularFile)
                .filter(file -> judgesAs(file, trial.plan().options(seed).plan().settings())).toList();
    }

    /** A plan that cannot be read counts, so that its run reports the error. */
    private static boolean judgesAs(Path plan, PlanSettings replay) {
        try {
            var saved = PlanText.parse(Files.readString(plan)).settings();
            return Stream.of(Option.RACES, Option.SYMPTOMS, Option.STRICT)
                    .allMatch(option -> saved.get(option).isEmpty() || saved.get(option).equals(replay.get(option)));
        } catch (IOException | IllegalArgumentException e) {
            return true;
        }
    }

    private static Optional<Path> file(Trial trial, long seed, String test) {
        return FailureFiles.of(trial.around().replays(), trial.subject(), seed, test).map(files -> files.plan("seed"));
    }
}
