package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.trace.Survey;
import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.option.Searches;
import dev.detsim.runner.sweep.Sweep;
import dev.detsim.runner.verdict.Finding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The runs below one first fault, or below the run without faults: its disk states, and its second faults. They end at the first failure. */
final class FaultTree {
    /** The number of disk states of a power failure that are tried unless all are asked for. */
    static final int SAMPLED_STATES = 4;

    private final Runs runs;
    private final RunOptions base;
    private final Searches searches;
    private final int order;
    private final int pairLimit;
    private FaultResults results = FaultResults.NONE;
    private boolean isFatal;
    private Map<String, Long> counters = Map.of();

    /** Creates the tree of the case with this index. After each state of its first fault, it tries about {@code pairLimit} second ones. */
    FaultTree(Runs runs, RunOptions base, int order, int pairLimit) {
        this.runs = runs;
        this.base = base;
        this.searches = runs.trial().searches();
        this.order = order;
        this.pairLimit = pairLimit;
    }

    FaultResults results() {
        return results;
    }

    /** Returns whether a run has hung or left a thread behind, so that the search must stop. */
    boolean isFatal() {
        return isFatal;
    }

    /** Returns the counters of the latest run that are not zero. */
    List<String> counters() {
        return counters.entrySet().stream().filter(counter -> counter.getValue() > 0).map(Map.Entry::getKey).toList();
    }

    /** Runs a plan with one more fault, and everything below it. */
    void inject(RunPlan plan, List<FaultCases.Case> before, FaultCases.Case next) {
        var faults = Stream.concat(before.stream(), Stream.of(next)).toList();
        count(new FaultResults(RunCounts.NONE, before.isEmpty() ? 1 : 0, before.size(), 0, 0, Map.of(), Map.of(),
                Map.of()));
        // A container's recovery checks nothing of the application, so the test need not wait for it.
        boolean awaitsRestart = next.fault().isCrash() && plan.settings().get(PlanSettings.Option.TARGETS).isEmpty();
        visit(plan.with(plan.settings().with(PlanSettings.Option.RESTARTS, awaitsRestart ? "awaited" : ""))
                .struck(faults.stream().map(FaultCases.Case::fault).toList()), faults);
    }

    /** Runs a plan, its other disk states and its second faults. */
    void visit(RunPlan plan, List<FaultCases.Case> faults) {
        boolean hasSecond = faults.size() == 1 && searches.faults() > 1;
        var survey = run(plan, faults, hasSecond);
        if (hasSecond && isOpen()) {
            var seconds = new FaultCases(survey.targets(), pairLimit, true);
            count(new FaultResults(RunCounts.NONE, 0, 0, 0, 0, seconds.leftOut(), Map.of(), Map.of()));
            seconds.chosen().stream().takeWhile(_ -> isOpen()).forEach(second -> inject(plan, faults, second));
        }
        DiskStates.alternatives(plan, survey.powerFailures()).takeWhile(_ -> isOpen())
                .forEach(other -> visit(other, faults));
    }

    /** Runs a plan, and returns its survey. */
    Survey run(RunPlan plan, List<FaultCases.Case> faults, boolean listsOperations) {
        var outcome = runs.run(base.planned(plan).exploring(new Exploration(listsOperations,
                searches.diskStates() ? Exploration.ALL_DISK_STATES : SAMPLED_STATES, searches.diskStates(),
                searches.errorReplies(),
                Optional.empty())), order, failed -> new Finding.Case(planText(plan, failed)));
        var run = outcome.run();
        var survey = run.recording().evidence().survey();
        long sampled = survey.powerFailures().stream().filter(failure -> !failure.isComplete()).count();
        count(new FaultResults(RunCounts.of(outcome), 0, 0, survey.powerFailures().isEmpty() ? 0 : 1, sampled,
                Map.of(), outcome.hasFailed() ? Map.of() : unfinished(run),
                outcome.hasFailed() ? finding(plan, faults, run) : Map.of()));
        counters = run.counters();
        isFatal |= run.tainted() || Sweep.isStuck(run);
        return survey;
    }

    private static Map<String, Long> unfinished(RunResult run) {
        return Stream.of(Omission.RESTART, Omission.UNUSED_ERROR)
                .flatMap(kind -> kind.subjects(run.counters().keySet()).stream().map(kind::counter))
                .filter(name -> run.counters().getOrDefault(name, 0L) > 0)
                .collect(Collectors.toMap(name -> name, _ -> 1L));
    }

    private Map<String, FailingCases> finding(RunPlan plan, List<FaultCases.Case> faults, RunResult run) {
        var location = faults.isEmpty() ? "no injected fault"
                : faults.stream().map(FaultCases.Case::location).collect(Collectors.joining(", then "));
        var key = runs.identity().key(run);
        return Map.of((faults.isEmpty() ? "" : faults.getLast().location()) + "\n" + key,
                FailingCases.of(order, location, key, run, planText(plan, run)));
    }

    private static String planText(RunPlan plan, RunResult run) {
        return PlanText.of(DiskStates.named(plan, run.recording().evidence().survey().powerFailures()), run);
    }

    private boolean isOpen() {
        return results.findings().isEmpty() && !runs.isOver();
    }

    private void count(FaultResults more) {
        results = results.plus(more);
    }
}
