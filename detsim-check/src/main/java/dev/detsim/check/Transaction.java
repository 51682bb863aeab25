package dev.detsim.check;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A transaction on lists of numbers. Its output has one list for each of its reads, in their order.
 *
 * @param steps its reads and appends, in the order in which they run
 */
public record Transaction(List<Step> steps) {

    /** Copies the steps. */
    public Transaction {
        steps = List.copyOf(steps);
    }

    /**
     * Creates a transaction.
     *
     * @param steps its reads and appends
     * @return the transaction
     */
    public static Transaction of(Step... steps) {
        return new Transaction(List.of(steps));
    }

    /** A read or an append. */
    public sealed interface Step {
        /** {@return the name of the list} */
        String key();
    }

    /**
     * Reads a whole list. A list that does not exist is empty.
     *
     * @param key the name of the list
     */
    public record Read(String key) implements Step {
        @Override
        public String toString() {
            return "read " + key;
        }
    }

    /**
     * Appends a number to a list.
     *
     * @param key the name of the list
     * @param value a number that no other step of the history appends to this list
     */
    public record Append(String key, long value) implements Step {
        @Override
        public String toString() {
            return "append " + key + " " + value;
        }
    }

    @Override
    public String toString() {
        return steps.stream().map(Step::toString).collect(Collectors.joining(", "));
    }
}
