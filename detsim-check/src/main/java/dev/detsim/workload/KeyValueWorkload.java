package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.KeyValueModel;
import dev.detsim.check.KeyValueOp;
import dev.detsim.check.Linearizability;
import dev.detsim.check.Reply;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a few keys, and finds histories that are not linearizable, such as stale reads and lost updates. With one key, it tests a
 * register. The keys are {@code k0}, {@code k1} and so on, and must be absent at first. See {@link Linearizability}.
 */
public final class KeyValueWorkload extends Workload<KeyValueWorkload.Client, KeyValueOp, Reply> {
    private int keys = 4;
    private boolean hasCompareAndSet;

    /** The operations of the store. */
    public interface Client extends WorkloadClient {
        /**
         * Reads a key.
         *
         * @param key the key
         * @return its value, or null if it is absent
         * @throws Exception if the outcome is unknown
         */
        @Nullable
        String get(String key) throws Exception;

        /**
         * Writes a key.
         *
         * @param key the key
         * @param value a new value
         * @throws Exception if the outcome is unknown
         */
        void put(String key, String value) throws Exception;

        /**
         * Replaces a value atomically. Only a workload {@link KeyValueWorkload#withCompareAndSet} calls it.
         *
         * @param key the key
         * @param expected the value to replace, or null if the key must be absent
         * @param value a new value
         * @return whether the key had the expected value
         * @throws Exception if the outcome is unknown
         */
        default boolean compareAndSet(String key, @Nullable String expected, String value) throws Exception {
            throw new AssertionError("the client has no compareAndSet: implement it, or remove withCompareAndSet()");
        }
    }

    /**
     * Creates the workload.
     *
     * @param connector opens a client
     */
    public KeyValueWorkload(Connector<Client> connector) {
        super(connector);
    }

    /**
     * Sets the number of keys; 4 by default.
     *
     * @param count the number of keys
     * @return this workload
     */
    public KeyValueWorkload keys(int count) {
        keys = Options.atLeast(1, count, "the number of keys");
        return this;
    }

    /**
     * Also replaces values that a client has just read, with {@link Client#compareAndSet}.
     *
     * @return this workload
     */
    public KeyValueWorkload withCompareAndSet() {
        hasCompareAndSet = true;
        return this;
    }

    @Override
    Task<Client, KeyValueOp, Reply> next(Turn turn) {
        String key = "k" + turn.random().nextInt(keys);
        int choice = turn.random().nextInt(4);
        if (choice < 2) {
            return read(key);
        }
        return (choice == 2 || !hasCompareAndSet ? put(key, turn) : compareAndSet(key, turn)).readBackWith(read(key));
    }

    private static Task<Client, KeyValueOp, Reply> put(String key, Turn turn) {
        String value = Long.toString(turn.unique());
        return Task.<Client, KeyValueOp, Reply>command(new KeyValueOp.Put(key, value), new Reply.Done(),
                client -> client.put(key, value)).writing(List.of(key), later -> put(key, later));
    }

    private static Task<Client, KeyValueOp, Reply> compareAndSet(String key, Turn turn) {
        String value = Long.toString(turn.unique());
        return new Task<Client, KeyValueOp, Reply>("cas " + key + " to " + value, (client, recorder) -> {
            String expected = get(client, recorder, key);
            recorder.query(new KeyValueOp.Cas(key, expected, value),
                    () -> new Reply.Swapped(client.compareAndSet(key, expected, value)));
            return true;
        }).writing(List.of(key), later -> compareAndSet(key, later));
    }

    private static @Nullable String get(Client client, Recorder<KeyValueOp, Reply> recorder, String key)
            throws Exception {
        return ((Reply.Value) recorder.query(new KeyValueOp.Get(key), () -> new Reply.Value(client.get(key)))).value();
    }

    @Override
    void checkSize() {
        super.checkSize();
        options.checkSize(keys, "final reads", "Lower KeyValueWorkload.keys");
    }

    @Override
    List<Task<Client, KeyValueOp, Reply>> finalTasks() {
        return IntStream.range(0, keys).mapToObj(key -> read("k" + key)).toList();
    }

    private static Task<Client, KeyValueOp, Reply> read(String key) {
        return Task.query(new KeyValueOp.Get(key), client -> new Reply.Value(client.get(key)));
    }

    @Override
    List<Anomaly> check(History<KeyValueOp, Reply> history) {
        return Linearizability.anomalies(history, new KeyValueModel());
    }
}
