package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Location;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.Planner;
import dev.detsim.runner.plan.Seeds;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sweep;
import dev.detsim.runner.search.Search;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Repeats the findings of the search of error handling that belong to a subject, and so adds them to its record. */
public record HandlingReplay(Function<Runs, Share> search, Planner planner) implements Search {
    /** The coverage of a search, which can span many subjects, and those of its findings that one subject has to report. */
    public record Share(Coverage coverage, List<Case> findings) {
    }

    /** A finding, and the test that its plan runs. */
    public record Case(Subject test, HandlingResults.Found found) {
    }

    @Override
    public Check check() {
        return Check.ERROR_HANDLING;
    }

    @Override
    public boolean runsAfterFailure(TestRecord record) {
        return true;
    }

    /** The summary of the search has said so, once for all classes. */
    @Override
    public boolean warnsIfIncomplete() {
        return false;
    }

    @Override
    public Coverage run(Runs runs) {
        Share share = search.apply(runs);
        for (int order = 0; order < share.findings.size(); order++) {
            repeat(share.findings.get(order), order, runs);
        }
        return runs.hasFailed()
                ? new Coverage(check(), StopReason.FAILED, share.coverage.runs(), Optional.empty(),
                        share.coverage.leftOut())
                : share.coverage;
    }

    private void repeat(Case finding, int order, Runs runs) {
        var bug = finding.found.bug();
        boolean fails = bug.level(planner.symptoms(runs.trial().settings())) == Finding.Level.FAILURE;
        var trial = planner.of(finding.test).trial(runs.trial().settings(), runs.trial().around());
        RunPlan plan = PlanText.parse(finding.found.plan());
        try (var own = runs.of(trial.with(trial.plan().with(Seeds.of(List.of(plan.seed())), 1)))) {
            var outcome =
                    own.tryOut(RunOptions.of(plan).watched(trial.plan().each().watchdog()).shown(Printing.NOTHING));
            var origin = new Occurrence.Case(finding.found.plan());
            if (fails || !outcome.known().isEmpty()) {
                own.add(outcome, order, _ -> origin);
            } else {
                runs.record().findings().addNotice(bug, () -> new Occurrence(check(), finding.test, order, origin,
                        Sweep.withoutEvents(outcome.run()), Map.of()));
            }
            if (fails && !outcome.hasFailed() && outcome.known().isEmpty()) {
                runs.record().fail(Failure.notReplayed("a case of " + finding.test.spoken(),
                        bug.details().headline() + " at " + Location.brief(bug.details().place())));
            }
        }
    }

    /** The search has printed its findings. */
    @Override
    public boolean announce(Occurrence finding) {
        return true;
    }
}
