package dev.detsim.check;

import java.util.HashMap;
import java.util.List;

/** Checks that no two operations return the same ID. The anomaly is called {@code duplicate}. The time is linear in the size of the history. */
public final class UniqueIdChecker {

    private UniqueIdChecker() {
    }

    /**
     * Checks a history.
     *
     * @param history operations whose outputs are IDs, with {@code equals} and {@code hashCode}
     * @return the first duplicate, if there is one
     */
    public static List<Anomaly> check(History<?, ?> history) {
        var anomalies = new Anomalies(history, input -> true);
        var byId = new HashMap<Object, Operation<?, ?>>();
        for (Operation<?, ?> operation : history.operations()) {
            var earlier = operation.isOpen() ? null : byId.putIfAbsent(operation.output(), operation);
            if (earlier != null) {
                anomalies.add("duplicate", List.of(earlier, operation),
                        () -> "two calls returned the ID [" + operation.output() + "]");
            }
        }
        return anomalies.all();
    }
}
