package dev.detsim.core.trace;

import java.util.List;

/**
 * The alternatives that a run has passed, from which an exhaustive search derives its next runs.
 *
 * @param targets       the operations of each node that gets faults, after the last fault of the plan
 * @param powerFailures all power failures, in order
 * @param branches      the scheduling choices after the last one that was prescribed
 * @param isTruncated   whether the run had more scheduling choices than a survey lists
 * @param gaps          the kinds of choice that are missing from {@code branches}
 * @param scenarios     the number of small scenarios that the test has declared
 * @param callSites     the distinct call stacks of the operations
 */
public record Survey(List<Target> targets, List<PowerFailure> powerFailures, List<Branch> branches,
        boolean isTruncated, List<Gap> gaps, int scenarios, CallSurvey callSites) {
    /** The survey of a run that belongs to no search. */
    public static final Survey NONE = new Survey(List.of(), List.of(), List.of(), false, List.of(), 0, CallSurvey.NONE);

    /** A kind of scheduling choice that a run has met, but has not listed. */
    public enum Gap {
        /** The JVM has chosen between several threads that waited for one monitor. */
        MONITOR_ORDER,
        /** A thread has spun more often than the search varies. */
        SPIN_LOOP
    }

    /**
     * A node during one call of {@code Sim.faults}.
     *
     * @param kinds    the names of the fault kinds that the test has asked for, and that its quorum allows
     * @param duration the nanoseconds that a fault lasts
     * @param first    the number of the first listed operation among all operations of the node, from 1
     * @param visits   its consecutive operations; those at the same code location share one object
     */
    public record Target(String node, Role role, List<String> kinds, long duration, int first, List<Visit> visits) {
    }

    /** What a target runs. */
    public enum Role {
        /** Any program. */
        PROGRAM,
        /** A database server. */
        DATABASE,
        /** The test itself. Only the application's calls to stubs get faults there. */
        STUBS
    }

    /** An operation at a code location, such as {@code fsync at Log.append(Log.java:12)}. */
    public record Visit(Operation operation, CallPart part, String location) {
        /** Returns whether it is a write of a stub's reply, other than the first. */
        public boolean isInsideReply() {
            return part == CallPart.STUB_REPLY && location.startsWith(CallPart.REST_OF_REPLY);
        }
    }

    /**
     * The states in which a power failure can leave a disk. Each is named by the choices that lead to it, such as {@code 3.0.1}.
     *
     * @param state      the state in this run
     * @param others     other states, all different; empty unless the search has asked for them
     * @param isComplete false if the search has asked for other states, and there are more than these
     */
    public record PowerFailure(String state, List<String> others, boolean isComplete) {
    }

    /**
     * A scheduling choice of which the run has taken the first option.
     *
     * @param index        its place among the choices of the run, from 0
     * @param isPreemption whether another option counts as a preemption
     */
    public record Branch(int index, int options, boolean isPreemption) {
    }
}
