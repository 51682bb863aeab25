package dev.detsim.runner.explain.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of shrinking.
 *
 * @param all           the number of faults and delays in the original run
 * @param needed        the number of those in the minimal trigger
 * @param switches      the number of preemptions in the minimal trigger
 * @param allOperations the number of named operations in the original workload
 * @param operations    the names of those that are left
 * @param faults        the faults that are left, in the order of the plan
 * @param holdUps       the events of the delays and preemptions that are left; the last ones if there are many
 * @param run           the minimal run, recorded
 * @param plan          the plan of that run
 * @param isDone        whether shrinking had the time to try everything
 * @param cause         what experiments with the minimal run have shown
 */
public record Reduction(int all, int needed, int switches, int allOperations, List<String> operations,
        List<NeededFault> faults, List<TraceEvent> holdUps, RunResult run, String plan, boolean isDone, Cause cause) {
    /** Returns whether the result tells more than the original run does. */
    public boolean isInformative() {
        return all + allOperations + needed + switches > 0 || cause.pair().isPresent()
                || !cause.environment().isEmpty();
    }

    /** Returns whether shrinking has ended early, and before it could remove anything. */
    public boolean isUnchanged() {
        return !isDone && all + allOperations > 0 && needed >= all && operations.size() >= allOperations;
    }

    Reduction with(Cause found) {
        return new Reduction(all, needed, switches, allOperations, operations, faults, holdUps, run, plan, isDone,
                found);
    }

    /** Returns a copy that counts the faults, delays and operations of a larger plan, from which shrinking began. */
    public Reduction shrunkFrom(String originalPlan) {
        var original = PlanText.parseWithFirstTurns(originalPlan);
        var parts = Part.allOf(original);
        return new Reduction(Math.max(all, (int) Part.injected(parts, Disturbance.class).count()), needed, switches,
                new Trigger(original, parts).operations().size(), operations, faults, holdUps, run, plan, isDone,
                cause);
    }

    /** Returns the result as one test of the subject saw it. */
    public Reduction of(String test) {
        return new Reduction(all, needed, switches, allOperations, operations, faults, holdUps, run.of(test), plan,
                isDone, cause);
    }

    /** Returns a copy that also lists these operations, such as a workload's final read, which shrinking cannot remove. */
    public Reduction including(List<String> suspects) {
        var listed = Stream.concat(operations.stream(), suspects.stream().filter(name -> !operations.contains(name)))
                .toList();
        return new Reduction(all, needed, switches, Math.max(allOperations, listed.size()), listed, faults, holdUps,
                run, plan, isDone, cause);
    }
}
