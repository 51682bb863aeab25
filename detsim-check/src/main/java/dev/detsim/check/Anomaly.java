package dev.detsim.check;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A small set of operations that no correct system could have produced.
 *
 * @param kind the name of the anomaly, such as {@code lost} or {@code G1a}
 * @param operations the operations that show it, by their {@link Operation#invoked} numbers
 * @param explanation those operations with client, time and outcome, and why they contradict each other
 */
public record Anomaly(String kind, List<Integer> operations, String explanation) {

    /** The kind of an acknowledged write or message that is missing. Of all kinds, only this one can go away when the history continues. */
    public static final String LOST = "lost";

    /** Copies the operations. */
    public Anomaly {
        operations = List.copyOf(operations);
    }

    /**
     * Fails if a checker has found anything.
     *
     * @param anomalies the result of a checker
     * @throws AssertionError with all explanations, unless the list is empty
     */
    public static void assertNone(List<Anomaly> anomalies) {
        if (!anomalies.isEmpty()) {
            throw new AssertionError(anomalies.stream().map(Anomaly::explanation).collect(Collectors.joining("\n")));
        }
    }
}
