package dev.detsim.runner.search.exhaustive;

import dev.detsim.RunResult;
import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.finding.FailureProfile;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.run.RunOutcome;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.Sweep;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the runs of a {@link FaultCaseSearch}, and turns each into {@link FaultResults}. */
record CaseRuns(Runs runs, RunOptions base) {
    /**
     * A run, and what it adds to the results of its search.
     *
     * @param notJudged its name and its command, if it was cut off
     */
    record Ran(RunOutcome outcome, FaultResults results, Optional<String> notJudged) {
        Survey survey() {
            return outcome.run().recording().evidence().survey();
        }

        /** Returns the counters that are not zero. */
        List<String> counters() {
            return outcome.run().counters().entrySet().stream().filter(counter -> counter.getValue() > 0)
                    .map(Map.Entry::getKey).toList();
        }

        /** Returns whether it has passed without calling {@code sim.faults}, but has used containers or stubs. */
        boolean hasOnlyDependencies(boolean hasTargets) {
            return !hasTargets && !outcome.hasFailed()
                    && Stream.of(CounterNames.CONTAINERS, CounterNames.CONNECTIONS).anyMatch(counters()::contains);
        }
    }

    /** Returns a copy of a plan with these faults. Unless a dependency has crashed, the test waits for the restart. */
    static RunPlan withFaults(RunPlan plan, List<FaultEvent> faults) {
        // A container's recovery checks nothing of the application, so the test need not wait for it.
        boolean awaitsRestart = (faults.getLast().isCrash() || faults.getLast().ofCall().isPresent())
                && plan.settings().get(PlanSettings.Option.TARGETS).isEmpty();
        return plan.with(plan.settings().with(PlanSettings.Option.RESTARTS, awaitsRestart ? "awaited" : ""))
                .struck(faults);
    }

    /**
     * Runs a plan and records the run. A budget can cut off any run but the one without faults.
     *
     * @param order the position of the run in its search
     */
    Ran run(RunPlan plan, Exploration exploration, int order, CaseLabel label) {
        var options = base.planned(plan).exploring(exploration);
        var outcome = runs.tryOut(order == FaultSearch.BASE ? options : runs.limited(options), label.conditions());
        var run = outcome.run();
        if (exploration.listing() == Exploration.Listing.CALL_SITES && outcome.hasFailed() && !Sweep.isHarmful(run)
                && outcome.failures().values().stream().allMatch(MissedPlace.class::isInstance)) {
            // Without the later faults of its seed, a run can differ shortly before the first of them. It has found nothing else.
            return new Ran(outcome, FaultResults.NONE, Optional.empty());
        }
        var survey = run.recording().evidence().survey();
        Supplier<RunPlan> named =
                () -> exploration.diskStates() == 0 ? plan : DiskStates.named(plan, survey.powerFailures());
        Supplier<String> text = () -> PlanText.of(named.get(), run);
        runs.add(outcome, order, _ -> new Occurrence.Case(text.get()));
        var notJudged = runs.reportCutOff(outcome, "the case with " + label.text(),
                () -> Optional.of(new Occurrence.Case(PlanText.of(named.get()))));
        long sampled = survey.powerFailures().stream().filter(failure -> !failure.isComplete()).count();
        return new Ran(outcome,
                new FaultResults(RunCounts.of(outcome), 0, 0, survey.powerFailures().isEmpty() ? 0 : 1, sampled,
                        Map.of(), outcome.hasFailed() ? Map.of() : unfinished(run),
                        outcome.hasFailed() ? finding(order, label, run, text.get()) : Map.of()),
                notJudged.filter(_ -> !outcome.hasFailed()));
    }

    private static Map<String, Long> unfinished(RunResult run) {
        return Stream.of(Omission.RESTART, Omission.UNUSED_ERROR, Omission.OWN_STOP, Omission.UNRELATED_STOP)
                .flatMap(kind -> kind.subjects(run.counters().keySet()).stream().map(kind::counter))
                .filter(name -> run.counters().getOrDefault(name, 0L) > 0)
                .collect(Collectors.toMap(name -> name, _ -> 1L));
    }

    /** Seeds whose failures have no known cause stay apart, so that each keeps its plan. */
    private Map<String, FailingCases> finding(int order, CaseLabel label, RunResult run, String plan) {
        boolean isUnexplainedSeed =
                label.equals(CaseLabel.SEED) && runs.identity().profile(run).basis() == FailureProfile.Basis.TRIGGER;
        var failed = FailingCases.of(order, isUnexplainedSeed ? CaseLabel.ofSeed(run.seed()) : label,
                runs.identity(), run, plan);
        return Map.of(failed.id(), failed);
    }

    /** Repeats a case that has failed in a shard. The test fails even if the case passes now. */
    void repeat(FailingCases failed) {
        var outcome = runs.tryOut(base.planned(PlanText.parse(failed.plan())), failed.label().conditions());
        if (!runs.add(outcome, failed.order(), _ -> new Occurrence.Case(failed.plan())).hasFailed()) {
            runs.record().fail(Failure.notReplayed("a shard's case with " + failed.label().text(), failed.headline()));
        }
    }
}
