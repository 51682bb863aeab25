package dev.detsim.samples.raft.simulation;

import dev.detsim.samples.raft.client.ClientTiming;
import dev.detsim.samples.raft.client.RaftClient;
import dev.detsim.samples.raft.client.RaftClientException;
import dev.detsim.workload.KeyValueWorkload;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Performs the operations of the key-value workload on the cluster.
 *
 * @param hasLongKeys whether keys are padded, which makes the log entry of every operation longer than a disk sector
 */
record KeyValueClient(RaftClient client, boolean hasLongKeys) implements KeyValueWorkload.Client {
    static final ClientTiming TIMING =
            new ClientTiming(Duration.ofSeconds(2), Duration.ofMillis(300), Duration.ofMillis(20));
    /** A disk writes a sector of 512 bytes whole or not at all, so only a longer record is sure to be tearable. */
    private static final String PADDING = ".".repeat(600);

    /** Creates a client with short keys. */
    KeyValueClient(RaftClient client) {
        this(client, false);
    }

    @Override
    public @Nullable String get(String key) throws RaftClientException {
        return client.get(stored(key)).orElse(null);
    }

    @Override
    public void put(String key, String value) throws RaftClientException {
        client.put(stored(key), value);
    }

    @Override
    public boolean compareAndSet(String key, @Nullable String expected, String value) throws RaftClientException {
        return client.compareAndSet(stored(key), expected, value);
    }

    private String stored(String key) {
        return hasLongKeys ? key + PADDING : key;
    }

    @Override
    public void close() {
        client.close();
    }
}
