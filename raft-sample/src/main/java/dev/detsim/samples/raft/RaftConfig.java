package dev.detsim.samples.raft;

import dev.detsim.samples.raft.cluster.Cluster;
import dev.detsim.samples.raft.cluster.Endpoint;
import dev.detsim.samples.raft.core.Limits;
import dev.detsim.samples.raft.core.Timing;
import java.nio.file.Path;

/**
 * What a server needs to know.
 *
 * @param id            this server's number
 * @param endpoint      where it listens
 * @param cluster       the servers that began together; the same on all. A server that is added later is not one of them
 * @param dataDirectory where the server keeps its persistent state; of this server alone
 * @param timing        time-outs
 * @param limits        the sizes of batches and of the log
 */
public record RaftConfig(int id, Endpoint endpoint, Cluster cluster, Path dataDirectory, Timing timing, Limits limits) {
    /** Creates a configuration with the default limits. */
    public RaftConfig(int id, Endpoint endpoint, Cluster cluster, Path dataDirectory, Timing timing) {
        this(id, endpoint, cluster, dataDirectory, timing, Limits.DEFAULT);
    }
}
