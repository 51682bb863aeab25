package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.RunPlan;
import java.util.List;
import java.util.Optional;

/**
 * What experiments with the minimal run have shown.
 *
 * @param environment the parts of the environment that the failure needs, in words
 * @param pair        the two racing accesses
 * @param passing     the plan of the nearest run that passes
 * @param rise        an earlier decision that makes the failure likely
 * @param otherPairs  the racing accesses of other failing schedules
 * @param window      the moments between which the last fault causes the failure
 */
public record Cause(List<String> environment, Optional<RacingPair> pair, Optional<RunPlan> passing, Optional<Rise> rise,
        List<RacingPair> otherPairs, Optional<FaultWindow> window) {
    /** Returns whether the run passes with the two racing accesses in the other order. */
    public boolean isDecidedByPair() {
        return pair.isPresent() && pair.map(RacingPair::passing).equals(passing);
    }

    /** Nothing is known. */
    public static final Cause UNKNOWN =
            new Cause(List.of(), Optional.empty(), Optional.empty(), Optional.empty(), List.of(), Optional.empty());
}
