package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.CounterChecker;
import dev.detsim.check.CounterOp;
import dev.detsim.check.History;
import java.util.List;

/** Adds to a counter that starts at 0, and finds values that the adds cannot explain. A stale read is such a value. See {@link CounterChecker}. */
public final class CounterWorkload extends Workload<CounterWorkload.Client, CounterOp, Long> {
    private static final int LARGEST_DELTA = 5;

    /** The operations of the counter. */
    public interface Client extends WorkloadClient {
        /**
         * Adds to the counter.
         *
         * @param delta a small positive number
         * @throws Exception if the outcome is unknown
         */
        void add(long delta) throws Exception;

        /**
         * Reads the counter.
         *
         * @return its value
         * @throws Exception if the outcome is unknown
         */
        long read() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param connector opens a client
     */
    public CounterWorkload(Connector<Client> connector) {
        super(connector);
    }

    @Override
    Task<Client, CounterOp, Long> next(Turn turn) {
        long delta = 1L + turn.random().nextInt(LARGEST_DELTA);
        return turn.random().nextInt(3) == 0 ? read() : add(delta).readBackWith(read());
    }

    private static Task<Client, CounterOp, Long> add(long delta) {
        return Task.command(new CounterOp.Add(delta), delta, client -> client.add(delta));
    }

    @Override
    List<Task<Client, CounterOp, Long>> finalTasks() {
        return List.of(read());
    }

    @Override
    List<Anomaly> check(History<CounterOp, Long> history) {
        return CounterChecker.check(history);
    }

    private static Task<Client, CounterOp, Long> read() {
        return Task.query(new CounterOp.Read(), Client::read);
    }
}
