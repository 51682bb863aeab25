package dev.detsim.core.symptom;

/** The part of a world's {@code Integration} that only detsim's workloads use. */
public interface WorkloadHost {
    /**
     * Records that an operation has thrown.
     *
     * @param kind       the first word of its name
     * @param isExpected whether a correct system may do that without a fault, as it may while it starts
     */
    void operationThrew(String kind, Throwable exception, boolean isExpected);

    /** Records that the operation of a thread has timed out. The other parameters are those of {@link #operationThrew}. */
    void operationTimedOut(String kind, Thread thread, boolean isExpected);

    /** Records that a server has recovered only after TCP's timeouts were skipped. {@code problem} says what was wrong before. */
    void rescuedByTcp(String server, String problem);

    /** Returns whether a socket is still open on a connection that a fault has broken. */
    boolean hasBrokenConnections();

    /** Returns whether the current random faults include kills or power failures. */
    boolean areCrashesEnabled();
}
