package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.History;
import dev.detsim.check.Isolation;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.Transaction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a committed append that a client's last read of a list lacks. Most isolation levels allow that in a history, because the read may be
 * stale. Only the workload knows that its last reads follow the recovery. Those of a {@link Reader} do not.
 */
final class LostAppends {
    /** For each list, the transaction that appends each value. */
    private final Map<String, Map<Long, Operation<Transaction, ?>>> writers = new TreeMap<>();
    /** The first evidence of each commit, by the number of the transaction. */
    private final Map<Integer, Witness> commits = new HashMap<>();
    private final List<Reading> reads = new ArrayList<>();

    /** A successful transaction, and the event of its return. */
    private record Witness(Operation<Transaction, ?> operation, int end) {
    }

    private record Reading(Witness reader, String key, List<Long> values) {
    }

    private LostAppends() {
    }

    static List<Anomaly> find(History<Transaction, List<List<Long>>> history, Isolation level) {
        var search = new LostAppends();
        history.operations().forEach(search::add);
        if (level != Isolation.READ_UNCOMMITTED) {
            search.reads.forEach(search::inferCommits);
        }
        var lastReads = new LinkedHashMap<List<String>, Reading>();
        search.reads.stream().filter(read -> !Reader.hasPerformed(read.reader.operation))
                .forEach(read -> lastReads.put(List.of(read.reader.operation.client(), read.key), read));
        return lastReads.values().stream().flatMap(read -> search.firstLoss(read).stream()).limit(1).toList();
    }

    private void add(Operation<Transaction, List<List<Long>>> operation) {
        var keysRead = new ArrayDeque<String>();
        for (var step : operation.input().steps()) {
            if (step instanceof Transaction.Append append) {
                writersOf(step.key()).put(append.value(), operation);
            } else {
                keysRead.add(step.key());
            }
        }
        if (operation.outcome() instanceof Outcome.Returned<List<List<Long>>> returned) {
            var witness = new Witness(operation, returned.event());
            commits.put(operation.invoked(), witness);
            returned.output().forEach(values -> reads.add(new Reading(witness, keysRead.remove(), values)));
        }
    }

    private Map<Long, Operation<Transaction, ?>> writersOf(String key) {
        return writers.computeIfAbsent(key, absent -> new LinkedHashMap<>());
    }

    private void inferCommits(Reading read) {
        read.values.stream().map(writersOf(read.key)::get).filter(Objects::nonNull)
                .forEach(writer -> commits.putIfAbsent(writer.invoked(), read.reader));
    }

    private Optional<Anomaly> firstLoss(Reading read) {
        var missing = new LinkedHashMap<>(writersOf(read.key));
        read.values.forEach(missing::remove);
        for (var append : missing.entrySet()) {
            var witness = commits.get(append.getValue().invoked());
            if (witness != null && witness.end < read.reader.operation.invoked()) {
                var shown = Stream.of(append.getValue(), witness.operation, read.reader.operation).distinct().toList();
                return Optional.of(new Anomaly(Anomaly.LOST, shown.stream().map(Operation::invoked).toList(),
                        Anomaly.LOST + ": a final read of " + read.key + " lacks " + append.getKey() + ", although "
                                + (append.getValue().isOpen() ? "an append of its transaction was read"
                                        : "its transaction committed")
                                + shown.stream().map(each -> "\n  " + each).collect(Collectors.joining())));
            }
        }
        return Optional.empty();
    }
}
