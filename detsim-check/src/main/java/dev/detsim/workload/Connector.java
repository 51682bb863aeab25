package dev.detsim.workload;

/**
 * Opens connections to the system under test.
 *
 * @param <C> the operations of a workload
 */
@FunctionalInterface
public interface Connector<C extends WorkloadClient> {
    /**
     * Opens a connection. It runs on the client's node, before the first operation and again after each one that throws or times out.
     * A workload that reads writes back opens a second connection for the same index, and uses both at once.
     *
     * @param client the index of the client, from 0, for example to choose a server
     * @return the connection
     * @throws Exception if the system cannot be reached. The client tries again before its next operation
     */
    C connect(int client) throws Exception;
}
