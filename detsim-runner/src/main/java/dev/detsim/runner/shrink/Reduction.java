package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;

/**
 * What a failure takes.
 *
 * @param all     how many faults and hold-ups the run had
 * @param needed  with how many of them it still fails
 * @param switches how many switches of threads it takes besides, where threads else go on until they wait
 * @param allOperations how many operations the workload had, as far as they have names
 * @param operations the names of those that are left
 * @param faults  the faults among these, in the order of the plan
 * @param holdUps the hold-ups among them, and the switches, as they were recorded; the last ones if there are many
 * @param run     the run with these alone, recorded
 * @param plan    the plan of that run
 * @param isDone  whether all was tried, so that fewer of them do not bring the failure about
 */
public record Reduction(int all, int needed, int switches, int allOperations, List<String> operations,
        List<NeededFault> faults, List<TraceEvent> holdUps, RunResult run,
        String plan,
        boolean isDone) {
    /** Whether it takes less than the whole run had. */
    public boolean isLess() {
        return needed < all || switches > 0 || operations.size() < allOperations;
    }

    /** Returns a copy that counts the faults, delays and operations of a larger plan, from which shrinking began. */
    public Reduction shrunkFrom(String originalPlan) {
        var parts = Part.allOf(PlanText.parseWithFirstTurns(originalPlan));
        return new Reduction(Math.max(all, (int) Part.injected(parts, Disturbance.class).count()), needed, switches,
                Part.operations(parts).size(), operations, faults, holdUps, run, plan, isDone);
    }

    /** The same as one test of the subject saw it. */
    public Reduction of(String test) {
        return new Reduction(all, needed, switches, allOperations, operations, faults, holdUps, run.of(test), plan,
                isDone);
    }
}
