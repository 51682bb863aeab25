package dev.detsim.core.plan;

import java.util.List;
import java.util.Optional;

/**
 * What an exhaustive search asks of one run. The run answers with a {@link dev.detsim.core.trace.Survey}.
 *
 * @param listing         what the run lists about the operations after its last fault
 * @param diskStates      the maximum number of disk states to list for a power failure whose state the plan does not name
 * @param variesAllDisks  whether that applies to each power failure after the last fault, and not only to the first
 * @param listsErrorReplies whether error replies are among the kinds, even if the test does not enable them
 * @param schedule        the choices that differ from a non-preemptive schedule, in order; empty if the plan decides the schedule
 */
public record Exploration(Listing listing, int diskStates, boolean variesAllDisks,
        boolean listsErrorReplies, Optional<List<Choice>> schedule) {
    /** The default maximum number of states of one power failure, if all are asked for. */
    public static final int ALL_DISK_STATES = 20_000;

    /** The ways to list operations. */
    public enum Listing {
        NOTHING,
        /** Every operation. The plan must list its faults. */
        OPERATIONS,
        /** A few operations for each distinct call stack. */
        CALL_SITES
    }

    /** The option that the scheduling choice with this index takes. */
    public record Choice(int index, int option) {
    }

    /** Returns the exploration of one schedule. */
    public static Exploration ofSchedule(List<Choice> choices) {
        return new Exploration(Listing.NOTHING, 0, false, false, Optional.of(choices));
    }
}
