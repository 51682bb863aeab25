package dev.detsim.runner.session;

import dev.detsim.core.plan.PlanResult;
import dev.detsim.core.plan.PlanResult.Kind;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.Figures;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Planner;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Verdicts;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Runs the plans that a team keeps for a test, before its seeds.
 */
record CorpusRun(Corpus corpus, Planner planner, Trial test) {
    private static final int MANY_DAYS = 90;

    private record Failed(PlanRun plan, PlanResult result) {
    }

    /** Runs all plans, and reports the first that fails; empty if none does. */
    Optional<Verdicts> firstFailure(Resources resources, Predicate<Tally> enough) {
        for (var failed : failing(resources.jvms())) {
            var verdicts = failed.plan().report(failed.result(), resources, enough);
            if (verdicts.hasFailed()) {
                return Optional.of(verdicts);
            }
        }
        return Optional.empty();
    }

    private Trial trial(Path plan) {
        try {
            return planner.trial(test.settings().replaying(plan), test.around());
        } catch (IllegalArgumentException unread) {
            throw new IllegalArgumentException("detsim.corpus: [%s]: %s".formatted(plan, unread.getMessage()), unread);
        }
    }

    /** Runs all plans, prints the result of each, and returns those that fail. */
    private List<Failed> failing(SeedProcesses jvms) {
        var files = corpus.plans(test.subject());
        var failing = new ArrayList<Failed>();
        for (var file : files) {
            var plan = new PlanRun(trial(file), file);
            var memory = new SearchMemory(test, file, plan.saved());
            var result = plan.search(jvms, memory::recall);
            memory.remember(result);
            test.print(result.line(file));
            note(file, result);
            if (result.kind() == Kind.FAILS) {
                failing.add(new Failed(plan, result));
            }
        }
        if (!files.isEmpty()) {
            test.print("detsim: %s: ran %s from the corpus, %s failed".formatted(test.subject().spoken(),
                    Figures.count(files.size(), "plan"), Figures.count(failing.size())));
        }
        corpus.ofOtherSelections(test.subject())
                .forEach(plan -> test.print(("detsim: warning: %s: skipped the plan %s, because it"
                        + " was saved for a different selection of this class's tests. Select the tests that its line [test] names, or"
                        + " set detsim.perMethod as it was when the plan was saved")
                        .formatted(test.subject().spoken(), plan)));
        return failing;
    }

    private void note(Path file, PlanResult result) {
        var today = LocalDate.ofInstant(planner.now(), ZoneOffset.UTC);
        corpus.note(file, result.kind() == Kind.PASSES, today)
                .filter(since -> since.plusDays(MANY_DAYS).isBefore(today)).ifPresent(since -> test
                        .print("detsim: warning: the plan %s has passed since %s; delete it if you no longer need it"
                                .formatted(file, since)));
    }
}
