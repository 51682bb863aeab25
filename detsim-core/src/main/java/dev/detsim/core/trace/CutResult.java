package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * What a run has observed at the cut of its plan. Stacks and positions are known only if the run was recorded.
 *
 * @param decision    the last decision before the cut, if a non-preemptive schedule would have made another
 * @param otherPoints the number of accesses and scheduling points that other threads passed during the plan's stop
 * @param stopped     the stack of the thread that the plan stops, or else of the thread that {@code decision} stops
 * @param overtaking  the stack at the last point that another thread passed before the plan released the stopped thread, or else at the release
 * @param stopAsDelay the plan's stop as a delay at a position in the code
 * @param classes     the classes in which threads passed scheduling points shortly before and after the release
 */
public record CutResult(Optional<Stop> decision, long otherPoints, Optional<ThreadStack> stopped,
        Optional<ThreadStack> overtaking, Optional<Disturbance> stopAsDelay, List<String> classes) {
    /** The result of a run without a cut. */
    public static final CutResult NONE =
            new CutResult(Optional.empty(), 0, Optional.empty(), Optional.empty(), Optional.empty(), List.of());
}
