package dev.detsim.runner.search;

import dev.detsim.core.plan.RunPlan;
import java.util.List;

/**
 * A run whose calls are starting points of the search by call site.
 *
 * @param steps its faults up to the last one that the search has placed, in words
 * @param depth the number of faults that the search has placed in it
 */
record Origin(RunPlan plan, List<String> steps, int depth, boolean hasFailed) {
    /** Creates an origin without a fault of the search. */
    Origin(RunPlan plan, boolean hasFailed) {
        this(plan, List.of(), 0, hasFailed);
    }
}
