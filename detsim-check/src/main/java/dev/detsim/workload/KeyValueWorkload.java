package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.KeyValueModel;
import dev.detsim.check.KeyValueOp;
import dev.detsim.check.Linearizability;
import dev.detsim.check.Reply;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes a few keys, and finds histories that are not linearizable, such as stale reads and lost updates. With one key, it tests a
 * register. The keys are {@code k0}, {@code k1} and so on, and must be absent at first. See {@link Linearizability}.
 */
public final class KeyValueWorkload extends Workload<KeyValueWorkload.Client, KeyValueOp, Reply> {
    private int keys = 4;
    private boolean hasCompareAndSet;
    private OptionalInt largestValue = OptionalInt.empty();
    /** Null if each value is only a number. */
    private @Nullable LargeValues values;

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

    /**
     * Varies the sizes of the values, as {@link LargeValues} describes, and fails the test if a read returns a damaged one. The history shows each
     * value as its number and size.
     *
     * @param bytes the largest value that the store accepts, from 64 bytes to 64 MiB
     * @return this workload
     */
    public KeyValueWorkload largestValue(int bytes) {
        largestValue = OptionalInt.of(LargeValues.checked(bytes));
        return this;
    }

    @Override
    void prepare(Sim sim) {
        values = largestValue.isPresent() ? LargeValues.upTo(largestValue.getAsInt(), sim) : null;
    }

    private String valueOf(Turn turn) {
        return values == null ? Long.toString(turn.unique()) : values.encode(turn.unique());
    }

    private String label(Turn turn) {
        return values == null ? Long.toString(turn.unique()) : values.label(turn.unique());
    }

    private Reply reply(@Nullable String value) {
        return new Reply.Value(values == null || value == null ? value : values.label(values.decode(value)));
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

    private Task<Client, KeyValueOp, Reply> put(String key, Turn turn) {
        String value = label(turn);
        return Task.<Client, KeyValueOp, Reply>command(new KeyValueOp.Put(key, value), new Reply.Done(),
                client -> client.put(key, valueOf(turn))).writing(List.of(key), later -> put(key, later));
    }

    private Task<Client, KeyValueOp, Reply> compareAndSet(String key, Turn turn) {
        String value = label(turn);
        return new Task<Client, KeyValueOp, Reply>("cas " + key + " to " + value, (client, recorder) -> {
            String expected = get(client, recorder, key);
            recorder.query(new KeyValueOp.Cas(key, expected, value),
                    () -> new Reply.Swapped(client.compareAndSet(key,
                            values == null || expected == null ? expected : values.ofLabel(expected), valueOf(turn))));
            return true;
        }).writing(List.of(key), later -> compareAndSet(key, later));
    }

    private @Nullable String get(Client client, Recorder<KeyValueOp, Reply> recorder, String key)
            throws Exception {
        return ((Reply.Value) recorder.query(new KeyValueOp.Get(key), () -> reply(client.get(key)))).value();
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

    private Task<Client, KeyValueOp, Reply> read(String key) {
        return Task.query(new KeyValueOp.Get(key), client -> reply(client.get(key)));
    }

    @Override
    List<Anomaly> check(History<KeyValueOp, Reply> history) {
        return Linearizability.anomalies(history, new KeyValueModel());
    }
}
