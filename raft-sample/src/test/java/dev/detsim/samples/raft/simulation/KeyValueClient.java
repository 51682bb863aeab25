package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.client.ClientTiming;
import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.workload.KeyValueWorkload;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Performs the operations of the key-value workload on the cluster. */
record KeyValueClient(RaftClient client) implements KeyValueWorkload.Client {
    static final ClientTiming TIMING =
            new ClientTiming(Duration.ofSeconds(2), Duration.ofMillis(300), Duration.ofMillis(20));
    /** A disk writes a sector of 512 bytes whole or not at all, so only a longer record is sure to be tearable. */
    private static final String PADDING = ".".repeat(600);

    @Override
    public @Nullable String get(String key) throws RaftClientException {
        return client.get(key).map(value -> value.replace(PADDING, "")).orElse(null);
    }

    @Override
    public void put(String key, String value) throws RaftClientException {
        client.put(key, value + PADDING);
    }

    @Override
    public boolean compareAndSet(String key, @Nullable String expected, String value) throws RaftClientException {
        return client.compareAndSet(key, expected == null ? null : expected + PADDING, value + PADDING);
    }

    @Override
    public void close() {
        client.close();
    }
}
