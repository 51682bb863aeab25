package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.DiskStates;
import dev.detsim.core.plan.Exploration;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.runner.option.Searches;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The runs below one first fault, or below the run without faults: its disk states, and its second faults. They end at the first failure. */
final class FaultTree {
    /** The number of disk states of a power failure that are tried unless all are asked for. */
    static final int SAMPLED_STATES = 4;

    private final CaseRuns cases;
    private final Searches searches;
    private final int order;
    private final int pairLimit;
    private FaultResults results = FaultResults.NONE;

    /** Creates the tree of the case with this index. After each state of its first fault, it tries about {@code pairLimit} second ones. */
    FaultTree(CaseRuns cases, int order, int pairLimit) {
        this.cases = cases;
        this.searches = cases.runs().trial().searches();
        this.order = order;
        this.pairLimit = pairLimit;
    }

    FaultResults results() {
        return results;
    }

    /** Runs a plan with one more fault, and everything below it. */
    void inject(RunPlan plan, List<FaultCases.Case> before, FaultCases.Case next) {
        var faults = Stream.concat(before.stream(), Stream.of(next)).toList();
        count(new FaultResults(RunCounts.NONE, before.isEmpty() ? 1 : 0, before.size(), 0, 0, Map.of(), Map.of(),
                Map.of()));
        visit(CaseRuns.withFaults(plan, faults.stream().map(FaultCases.Case::fault).toList()), faults);
    }

    /** Runs a plan, its other disk states and its second faults. */
    void visit(RunPlan plan, List<FaultCases.Case> faults) {
        boolean hasSecond = faults.size() == 1 && searches.faults() > 1;
        var survey = run(plan, faults, hasSecond).survey();
        if (hasSecond && isOpen()) {
            var seconds = new FaultCases(survey.targets(), pairLimit, true);
            count(new FaultResults(RunCounts.NONE, 0, 0, 0, 0, seconds.leftOut(), Map.of(), Map.of()));
            seconds.chosen().stream().takeWhile(_ -> isOpen()).forEach(second -> inject(plan, faults, second));
        }
        DiskStates.alternatives(plan, survey.powerFailures()).takeWhile(_ -> isOpen())
                .forEach(other -> visit(other, faults));
    }

    /** Runs one plan. */
    CaseRuns.Ran run(RunPlan plan, List<FaultCases.Case> faults, boolean listsOperations) {
        var ran = cases.run(plan,
                new Exploration(listsOperations ? Exploration.Listing.OPERATIONS : Exploration.Listing.NOTHING,
                        searches.diskStates() ? Exploration.ALL_DISK_STATES : SAMPLED_STATES, searches.diskStates(),
                        searches.errorReplies(), Optional.empty()),
                order, CaseLabel.of(faults.stream().map(FaultCases.Case::location).toList()));
        count(ran.results());
        return ran;
    }

    private boolean isOpen() {
        return results.findings().isEmpty() && !cases.runs().isOver();
    }

    private void count(FaultResults more) {
        results = results.plus(more);
    }
}
