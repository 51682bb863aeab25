package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.UniqueIdChecker;
import java.util.List;

/** Asks for IDs, and finds one that is given out twice. See {@link UniqueIdChecker}. */
public final class UniqueIdWorkload extends Workload<UniqueIdWorkload.Client, String, Object> {

    /** The operation of the ID generator. */
    @FunctionalInterface
    public interface Client extends WorkloadClient {
        /**
         * Asks for an ID.
         *
         * @return the ID, such as a number, a string or a {@code UUID}
         * @throws Exception if the outcome is unknown
         */
        Object next() throws Exception;
    }

    /**
     * Creates the workload.
     *
     * @param connector opens a client
     */
    public UniqueIdWorkload(Connector<Client> connector) {
        super(connector);
    }

    @Override
    Task<Client, String, Object> next(Turn turn) {
        return Task.query("next", client -> Values.comparable(client.next()));
    }

    @Override
    List<Anomaly> check(History<String, Object> history) {
        return UniqueIdChecker.check(history);
    }
}
