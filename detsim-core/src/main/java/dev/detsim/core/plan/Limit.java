package dev.detsim.core.plan;

/** A limit of the simulation that a run can lift, to show whether a failure depends on it. Such a run does not replay. */
public enum Limit {
    /** No reference is cleared, and no cleaner or finalizer runs. */
    NO_COLLECTOR,
    /** Computing takes no time. Without this limit, clocks and file times include the real CPU time, but the scheduler does not. */
    NO_WORK_TIME,
    /** A refused call ends the run. Without this limit, a child process gets a stand-in, and any other refused call only throws in its thread. */
    REFUSED_CALLS
}
