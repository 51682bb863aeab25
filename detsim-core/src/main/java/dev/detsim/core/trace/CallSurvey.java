package dev.detsim.core.trace;

import java.util.List;

/**
 * The call sites that a run has reached after the last fault that its plan places before an operation.
 *
 * @param faults the faults that the run has injected, in order
 * @param struck the ID of the call site before which the last of them was injected, or 0
 * @param hasTargets whether the run has had any node that gets faults
 */
public record CallSurvey(List<CallSite> sites, List<Disturbance> faults, long struck, boolean hasTargets) {
    /** The survey of a run that lists no call sites. */
    public static final CallSurvey NONE = new CallSurvey(List.of(), List.of(), 0, false);
    /** The start of the location of a dependency's reply. */
    public static final String REPLY = "the reply to ";

    /**
     * A distinct call stack of a network or disk operation.
     *
     * @param id      a hash of the stack, which is the same in every JVM
     * @param visits  the number of its calls
     * @param samples for each node, its first call and a random later one
     */
    public record CallSite(long id, SystemCall call, long visits, List<Sample> samples) {
    }

    /**
     * One call at a call site.
     *
     * @param target       its node, with this call as the only visit
     * @param faultsBefore the number of faults that were injected before it
     * @param mayDisable   whether the quorum still holds if the node stops working now
     * @param longest      the nanoseconds of the longest fault that the test has to tolerate now
     */
    public record Sample(Survey.Target target, int faultsBefore, boolean mayDisable, long longest) {
    }
}
