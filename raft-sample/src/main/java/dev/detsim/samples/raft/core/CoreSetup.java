package dev.detsim.samples.raft.core;

import dev.detsim.samples.raft.cluster.Cluster;
import java.util.random.RandomGenerator;

/**
 * What a core is made with.
 *
 * @param self     this server's id
 * @param cluster  who takes part as long as the log says nothing of it
 * @param timing   the times
 * @param limits   the sizes
 * @param random   where election timeouts are drawn from
 * @param listener who listens
 */
public record CoreSetup(int self, Cluster cluster, Timing timing, Limits limits, RandomGenerator random,
        RaftListener listener) {
}
