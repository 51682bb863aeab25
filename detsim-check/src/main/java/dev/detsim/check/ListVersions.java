package dev.detsim.check;

import dev.detsim.check.Dependency.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The appends and reads of one list. The longest read gives the order of its versions. */
final class ListVersions {
    /** The number of committed appends that no read contains and that still get edges. A limit keeps the graph linear. */
    private static final int MOST_UNSEEN = 8;

    private final String key;
    private final Isolation level;
    private final Anomalies anomalies;
    private final Map<Long, TransactionNode> writers = new LinkedHashMap<>();
    /** The values after which the same transaction appended another one. */
    private final Set<Long> intermediate = new HashSet<>();
    /** For each value, the one that the same transaction appended before it. */
    private final Map<Long, Long> predecessors = new HashMap<>();
    private final List<Reading> reads = new ArrayList<>();
    private List<Long> order = List.of();

    /** A read, with the values that its transaction has appended to the list before. */
    private record Reading(TransactionNode reader, List<Long> values, List<Long> own) {
        boolean endsWithOwn() {
            return values.size() >= own.size() && values.subList(values.size() - own.size(), values.size()).equals(own);
        }
    }

    private ListVersions(String key, Isolation level, Anomalies anomalies) {
        this.level = level;
        this.key = key;
        this.anomalies = anomalies;
    }

    static Collection<ListVersions> of(List<TransactionNode> transactions, Isolation level, Anomalies anomalies) {
        var lists = new LinkedHashMap<String, ListVersions>();
        for (var node : transactions) {
            var results = resultsOf(node.operation).iterator();
            var own = new HashMap<String, List<Long>>();
            for (var step : node.operation.input().steps()) {
                var list = lists.computeIfAbsent(step.key(), key -> new ListVersions(key, level, anomalies));
                var appended = own.computeIfAbsent(step.key(), key -> new ArrayList<>());
                if (step instanceof Transaction.Append append) {
                    list.addAppend(node, append.value(), appended);
                } else if (results.hasNext()) {
                    list.reads.add(new Reading(node, results.next(), List.copyOf(appended)));
                }
            }
        }
        return lists.values();
    }

    private static List<List<Long>> resultsOf(Operation<Transaction, List<List<Long>>> operation) {
        if (!(operation.outcome() instanceof Outcome.Returned<List<List<Long>>> returned)) {
            return List.of();
        }
        long reads = operation.input().steps().stream().filter(Transaction.Read.class::isInstance).count();
        if (returned.output().size() != reads) {
            throw new IllegalArgumentException("the output of [" + operation + "] has [" + returned.output().size()
                    + "] lists: expected " + reads + ". Return one list for each read, and none for an append");
        }
        return returned.output();
    }

    private void addAppend(TransactionNode writer, long value, List<Long> own) {
        if (writers.putIfAbsent(value, writer) != null) {
            throw new IllegalArgumentException("[" + value + "] is appended to [" + key
                    + "] twice: expected unique values. Use new values when you retry a transaction");
        }
        if (!own.isEmpty()) {
            predecessors.put(value, own.get(own.size() - 1));
            intermediate.add(own.get(own.size() - 1));
        }
        own.add(value);
    }

    /** Finds the order, and reports what is wrong with single reads or with pairs of them. */
    void checkReads() {
        if (reads.isEmpty()) {
            return;
        }
        var longest = reads.get(0);
        for (var read : reads) {
            var values = committedValues(read);
            if (values.size() > order.size() || (values.size() == order.size() && level.allowsDirtyReads())) {
                order = values;
                longest = read;
            }
        }
        checkValues(longest);
        checkProgramOrder(longest.reader);
        for (var read : reads) {
            checkOwnAppends(read);
            if (!isInOrder(read)) {
                checkValues(read);
            }
            if (!level.allowsDirtyReads()) {
                checkCommitted(read, longest);
            }
        }
        order.stream().map(writers::get).filter(Objects::nonNull)
                .forEach(writer -> writer.isCommitted = !writer.isAborted);
    }

    /** A dirty read can contain appends that are rolled back later, so only the acknowledged ones show an order. */
    private List<Long> committedValues(Reading read) {
        return !level.allowsDirtyReads() ? read.values
                : read.values.stream().filter(value -> writers.containsKey(value) && writerOf(value).isCommitted)
                        .toList();
    }

    private boolean isInOrder(Reading read) {
        return read.values.size() <= order.size() && order.subList(0, read.values.size()).equals(read.values);
    }

    private void checkProgramOrder(TransactionNode reader) {
        var seen = new HashSet<Long>();
        for (Long value : order) {
            Long earlier = predecessors.get(value);
            if (earlier != null && !seen.contains(earlier)) {
                anomalies.addTransactions("reordered appends", List.of(reader, writerOf(value)),
                        () -> "T1 read " + value + " in " + key + " without " + earlier
                                + " before it, which T2 appended first");
            }
            seen.add(value);
        }
    }

    private void checkValues(Reading read) {
        var seen = new HashSet<Long>();
        for (Long value : read.values) {
            var writer = writers.get(value);
            if (writer == null) {
                anomalies.addTransactions("garbage read", List.of(read.reader),
                        () -> "T1 read " + value + " in " + key + ", which no transaction appended");
            } else if (!seen.add(value)) {
                anomalies.addTransactions("duplicate append", List.of(read.reader, writer),
                        () -> "T1 read " + value + " twice in " + key + ", but T2 appended it once");
            } else if (writer.isAborted && !level.allowsDirtyReads()) {
                anomalies.addTransactions("G1a", List.of(read.reader, writer),
                        () -> "T1 read " + value + " in " + key + ", which the aborted T2 appended");
            }
        }
    }

    private void checkOwnAppends(Reading read) {
        if (!read.endsWithOwn() || read.values.subList(0, read.values.size() - read.own.size()).stream()
                .anyMatch(value -> writers.get(value) == read.reader)) {
            anomalies.addTransactions("internal", List.of(read.reader),
                    () -> "T1 read " + read.values + " in " + key + ", although its own appends so far were "
                            + read.own);
        }
    }

    private void checkCommitted(Reading read, Reading longest) {
        if (!isInOrder(read)) {
            anomalies.addTransactions("incompatible order", List.of(read.reader, longest.reader),
                    () -> "T1 read " + read.values + " in " + key + ", which is no prefix of " + order
                            + " that T2 read");
        }
        int foreign = read.values.size() - read.own.size();
        if (foreign > 0 && intermediate.contains(read.values.get(foreign - 1))) {
            long last = read.values.get(foreign - 1);
            if (writerOf(last) != read.reader) {
                anomalies.addTransactions("G1b", List.of(read.reader, writerOf(last)),
                        () -> "T1 read " + last + " in " + key + " without the later append of T2");
            }
        }
    }

    private TransactionNode writerOf(long value) {
        return Objects.requireNonNull(writers.get(value));
    }

    /** Adds the edges that follow from the order. A committed append that no read contains comes after all others. Call it after {@link #checkReads} of all lists. */
    void addDependencies() {
        var seen = new HashSet<>(order);
        if (seen.size() < order.size() || !writers.keySet().containsAll(seen)) {
            return; // this is reported already, and such a read gives no order
        }
        var unseen =
                writers.keySet().stream().filter(value -> !seen.contains(value) && writerOf(value).isCommitted)
                        .limit(MOST_UNSEEN).toList();
        if (level.hasSnapshots() && !level.isSerializable()) {
            unseen.forEach(value -> writerOf(value).unreadLists.add(key));
        }
        for (int position = 1; position <= order.size(); position++) {
            addEdges(writerOf(order.get(position - 1)), Kind.WRITE_WRITE, nextAfter(position, unseen));
        }
        for (var read : reads) {
            if (read.own.isEmpty() && isInOrder(read)) {
                int size = read.values.size();
                if (size > 0) {
                    writerOf(order.get(size - 1)).precedes(read.reader, Kind.WRITE_READ, key, order.get(size - 1));
                }
                addEdges(read.reader, Kind.READ_WRITE, nextAfter(size, unseen));
            }
        }
    }

    private List<Long> nextAfter(int size, List<Long> unseen) {
        return size < order.size() ? order.subList(size, size + 1) : unseen;
    }

    private void addEdges(TransactionNode from, Kind kind, List<Long> values) {
        values.forEach(value -> from.precedes(writerOf(value), kind, key, value));
    }
}
