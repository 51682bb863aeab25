package dev.detsim.core.trace;

import java.util.List;

/**
 * A network or disk operation of a node, before which a fault can be injected.
 *
 * @param number its number among the operations of its node
 * @param nanos  its virtual time
 * @param what   the operation in words, such as {@code rename a -> b}; empty if only the stack tells that
 */
public record DeviceCall(int number, long nanos, Operation operation, String what, ThreadStack stack) {
    /** Asks for the calls of some nodes around a virtual time. */
    public record Query(List<String> nodes, long nanos) implements RecordingPlan.Experiment {
    }
}
