package dev.detsim.workload;

/**
 * A connection to the system under test. Each workload adds its operations to this interface. One thread opens the connection, performs
 * its operations one at a time, and closes it.
 */
public interface WorkloadClient {
    /**
     * Releases the connection, after an operation has thrown and at the end of the workload. By default, it does nothing.
     *
     * @throws Exception any exception, which is ignored unless it wraps a failed assertion
     */
    default void close() throws Exception {
    }
}
