package dev.detsim.runner.search;

import dev.detsim.core.plan.PlanResult;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.plan.Corpus;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Trial;
import dev.detsim.runner.run.Runs;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;

/** Runs the saved plans of a test. Each runs as written even after the deadline; only its variants can be left out. */
public record CorpusSearch(Corpus corpus, Planner planner) implements Search {
    private static final int MANY_DAYS = 90;

    @Override
    public Check check() {
        return Check.CORPUS;
    }

    @Override
    public Coverage run(Runs runs) {
        var plans = corpus.plans(runs.trial().subject());
        int failed = 0;
        for (var plan : plans.entrySet()) {
            try (var own = runs.of(trial(runs.trial(), plan.getKey(), plan.getValue()))) {
                failed += search(own, plan.getKey()) == PlanResult.Kind.FAILS ? 1 : 0;
            }
        }
        if (!plans.isEmpty()) {
            runs.trial().say("ran %s from the corpus, %s failed".formatted(Figures.count(plans.size(), "plan"),
                    Figures.count(failed)));
        }
        return runs.coverage();
    }

    private Trial trial(Trial test, Path plan, Subject subject) {
        try {
            return planner.of(subject).trial(test.settings().replaying(plan), test.around());
        } catch (IllegalArgumentException unread) {
            throw new IllegalArgumentException("detsim.corpus: [%s]: %s".formatted(plan, unread.getMessage()), unread);
        }
    }

    private PlanResult.Kind search(Runs runs, Path file) {
        var result = new SavedPlanRuns(runs, file, planner).searchOrRecall();
        if (!runs.wasStopped() || result.kind() != PlanResult.Kind.INCONCLUSIVE) {
            var today = LocalDate.ofInstant(planner.now(), ZoneOffset.UTC);
            corpus.note(file, result.kind() == PlanResult.Kind.PASSES, today)
                    .filter(since -> since.plusDays(MANY_DAYS).isBefore(today))
                    .ifPresent(since -> runs.trial().print(
                            "detsim: warning: the plan %s has passed since %s; delete it if you no longer need it"
                                    .formatted(file, since)));
        }
        return result.kind();
    }
}
