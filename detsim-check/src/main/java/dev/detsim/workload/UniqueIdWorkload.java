package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.UniqueIdChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks for IDs, and finds one that is given out twice. See {@link UniqueIdChecker}. */
public final class UniqueIdWorkload extends Workload<UniqueIdWorkload.Client, String, Object> {
    /** The number of different instances after which a class without {@code equals} is taken to have a new one in each ID. */
    private static final int MOST_INSTANCES = 20;

    /** The objects inside the IDs that are compared by identity. */
    private final List<Object> opaqueParts = new ArrayList<>();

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
        return Task.query("next",
                client -> Values.comparable(Values.present(client.next(), "next()"), opaqueParts::add));
    }

    @Override
    List<Anomaly> check(History<String, Object> history) {
        opaqueParts.stream()
                .collect(Collectors.groupingBy(part -> part.getClass().getName(), TreeMap::new, Collectors.toList()))
                .values().forEach(this::requireShared);
        opaqueParts.clear();
        return UniqueIdChecker.check(history);
    }

    /** IDs may share an object without {@code equals}, such as their node. With a new one in each, no two could be equal. */
    private void requireShared(List<Object> parts) {
        if (parts.size() > Math.max(MOST_INSTANCES, options.clients)
                && parts.stream().distinct().count() == parts.size()) {
            throw Values.lacksEquals(parts.get(0));
        }
    }
}
