package dev.detsim.check;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps and explains the first anomaly of each kind. */
final class Anomalies {
    /** Maximum number of characters of a result in an explanation. */
    private static final int LONGEST_RESULT = 100;

    private final Map<String, Anomaly> byKind = new LinkedHashMap<>();
    private final History<?, ?> history;
    private final Predicate<Object> hasResult;

    /** Creates an empty collection. An operation whose input has no result is shown as {@code ok}. */
    Anomalies(History<?, ?> history, Predicate<Object> hasResult) {
        this.hasResult = hasResult;
        this.history = history;
    }

    /** Returns whether an anomaly of this kind is still wanted, so that a checker can skip the search for its operations. */
    boolean lacks(String kind) {
        return !byKind.containsKey(kind);
    }

    /** Adds an anomaly, and lists its operations in the order of their invocations. */
    void add(String kind, List<? extends Operation<?, ?>> operations, Supplier<String> reason) {
        byKind.computeIfAbsent(kind, key -> explain(kind, reason.get(),
                operations.stream().distinct().sorted(Comparator.comparingInt(Operation::invoked)).toList(), false));
    }

    /** Adds an anomaly whose reason calls the transactions T1, T2 and so on. */
    void addTransactions(String kind, List<TransactionNode> transactions, Supplier<String> reason) {
        byKind.computeIfAbsent(kind,
                key -> explain(kind, reason.get(), transactions.stream().map(node -> node.operation).toList(), true));
    }

    private Anomaly explain(String kind, String reason, List<? extends Operation<?, ?>> operations,
            boolean isNumbered) {
        var text = new StringBuilder(kind + ": " + reason);
        for (int i = 0; i < operations.size(); i++) {
            var operation = operations.get(i);
            text.append(isNumbered ? "\n  T" + (i + 1) + " = " : "\n  ").append(operation.describe(outcome(operation)));
        }
        return new Anomaly(kind, operations.stream().map(Operation::invoked).toList(), text.toString());
    }

    private String outcome(Operation<?, ?> operation) {
        if (operation.outcome() instanceof Outcome.Returned<?> returned) {
            return hasResult.test(operation.input()) ? shortened(returned.output().toString()) : "ok";
        }
        return history.failed().stream().anyMatch(failed -> failed.invoked() == operation.invoked()) ? "failed"
                : "unknown";
    }

    private static String shortened(String text) {
        return text.length() <= LONGEST_RESULT ? text
                : text.substring(0, LONGEST_RESULT / 2) + " ... " + text.substring(text.length() - LONGEST_RESULT / 2);
    }

    List<Anomaly> all() {
        return List.copyOf(byKind.values());
    }
}
