package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.plan.RunPlan;
import java.util.List;

/**
 * A run whose calls are starting points of the search by call site.
 *
 * @param label its faults up to the last one that the search has placed
 */
record Origin(RunPlan plan, CaseLabel label, boolean hasFailed) {
    /** Creates an origin without a fault of the search. If it has failed, its random faults may also be the trigger of the cases that keep them. */
    Origin(RunPlan plan, boolean hasFailed) {
        this(plan, new CaseLabel(List.of(), "", hasFailed ? List.of(CaseLabel.RANDOM) : List.of()), hasFailed);
    }

    /** Returns a text that is equal for the runs that begin with the same trigger, or else have the same random faults. */
    String name() {
        return label.depth() == 0 ? "seed " + plan.seed() : label.triggers().getFirst();
    }
}
