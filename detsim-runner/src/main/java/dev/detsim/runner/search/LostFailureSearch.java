package dev.detsim.runner.search;

import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanSettings.Option;
import dev.detsim.core.plan.PlanText;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Runs the saved plans of a seed that has failed in an earlier build, if its replay passes. Any edit can change the run of a seed, so that
 * pass alone does not show that the bug is gone.
 */
public record LostFailureSearch(long seed, List<Path> plans, Planner planner) implements Search {
    /** Returns the search that must follow the replay of a seed; empty unless it has passed and has a plan. */
    public static Optional<Search> after(long seed, SeedSearch.Swept sweep, TestRecord record, Planner planner) {
        if (record.failures() > 0 || !record.known(Check.SEEDS).isEmpty() || sweep.result().testedNothing()
                || sweep.result().cancelled()) {
            return Optional.empty();
        }
        var plans = savedPlans(sweep.trial(), seed,
                Stream.concat(Stream.of(TestRecord.WHOLE), record.evidence().keySet().stream()).distinct());
        return plans.isEmpty() ? Optional.empty() : Optional.of(new LostFailureSearch(seed, plans, planner));
    }

    @Override
    public Check check() {
        return Check.CORPUS;
    }

    @Override
    public Coverage run(Runs runs) {
        var replay = runs.trial();
        replay.say("seed " + seed + " failed earlier and passes now, so its run has changed with the code, its"
                + " configuration or an option. Running the plan of that failure");
        for (Path file : plans) {
            try (var own = runs.of(planner.trial(replay.settings().replayingInsteadOfSeed(file), replay.around()))) {
                if (new SavedPlanRuns(own, file, planner).searchOrRecall().kind() == PlanResult.Kind.FAILS) {
                    break;
                }
            }
        }
        return runs.coverage();
    }

    /** Returns the saved plans of a seed, for the tests with these IDs. It leaves out those that would judge a run otherwise than the trial does. */
    private static List<Path> savedPlans(Trial trial, long seed, Stream<String> tests) {
        return tests.flatMap(test -> FailureFiles.seedPlan(trial, seed, test).stream()).filter(Files::isRegularFile)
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
}
