package dev.detsim.check;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks that no two operations return the same ID. The anomaly is called {@code duplicate}. The time is linear in the size of the history. */
public final class UniqueIdChecker {

    private UniqueIdChecker() {
    }

    /** An ID that is compared by content if it is an array. */
    private record Id(Object value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Id id && Objects.deepEquals(value, id.value);
        }

        @Override
        public int hashCode() {
            return Arrays.deepHashCode(new Object[] {value});
        }
    }

    /**
     * Checks a history.
     *
     * @param history operations whose outputs are IDs: arrays, or objects with {@code equals} and {@code hashCode}
     * @return the first duplicate, if there is one
     */
    public static List<Anomaly> check(History<?, ?> history) {
        return Unobserved.call(() -> find(history));
    }

    private static List<Anomaly> find(History<?, ?> history) {
        var anomalies = new Anomalies(history, input -> true);
        var byId = new HashMap<Id, Operation<?, ?>>();
        for (Operation<?, ?> operation : history.operations()) {
            var earlier = operation.isOpen() ? null : byId.putIfAbsent(new Id(operation.output()), operation);
            if (earlier != null) {
                anomalies.add("duplicate", List.of(earlier, operation),
                        () -> "two calls returned the ID " + Arrays.deepToString(new Object[] {operation.output()}));
            }
        }
        return anomalies.all();
    }
}
