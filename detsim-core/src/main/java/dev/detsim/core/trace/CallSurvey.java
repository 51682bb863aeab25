package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * The call sites that a run has reached after the last fault that its plan places before an operation.
 *
 * @param faults the faults that the run has injected, in order
 * @param struck the ID of the call site before which the last of them was injected, or 0
 * @param hasTargets whether the run has had any node that gets faults
 * @param survivor the end of the faults on that site's node, if the site is a call on a file and its process is still running then
 */
public record CallSurvey(List<CallSite> sites, List<Disturbance> faults, long struck, boolean hasTargets,
        Optional<Sample> survivor) {
    /** The survey of a run that lists no call sites. */
    public static final CallSurvey NONE = new CallSurvey(List.of(), List.of(), 0, false, Optional.empty());
    /**
     * A distinct call stack of a network or disk operation.
     *
     * @param id      a hash of the stack, which is the same in every JVM
     * @param subject what the call works on, such as {@code the file log.*}. The stacks inside a serializer or a buffer share it
     * @param visits  the number of its calls
     * @param samples for each node, its first call and a random later one; of appends, also the second
     */
    public record CallSite(long id, String subject, SystemCall call, long visits, List<Sample> samples) {
    }

    /**
     * One call at a call site.
     *
     * @param target       its node, with this call as the only visit
     * @param faultsBefore the number of faults that were injected before it
     * @param mayDisable   whether the quorum still holds if the node stops working now
     * @param longest      the nanoseconds of the longest fault that the test has to tolerate now
     * @param isReply      whether a dependency replies to the program under test
     * @param progress     the number of call sites that its thread has passed before it
     */
    public record Sample(Survey.Target target, int faultsBefore, boolean mayDisable, long longest, boolean isReply,
            int progress) {
    }
}
