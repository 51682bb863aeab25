package dev.detsim.check;

import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * Checks a set to which clients add unique numbers. It finds these anomalies:
 *
 * <ul>
 * <li>{@code lost}: a final read lacks an element that was acknowledged or read before that read began
 * <li>{@code unexpected}: a read has an element that no client added, or whose add failed
 * <li>{@code duplicate}: a read has an element twice
 * </ul>
 *
 * <p>The final reads are the last read of the history, and the last read of each client that reads after the last add began. Earlier reads may
 * be stale. The time is linear in the size of the history.
 */
public final class SetChecker {
    private final Anomalies anomalies;
    private final Writes<SetOp> adds;
    /** For each element, the operation that first showed a client that it exists. */
    private final Map<Long, Operation<SetOp, List<Long>>> witnesses = new LinkedHashMap<>();

    private SetChecker(History<SetOp, List<Long>> history) {
        anomalies = new Anomalies(history, SetOp.Read.class::isInstance);
        adds = new Writes<>(history,
                input -> input instanceof SetOp.Add add ? OptionalLong.of(add.element()) : OptionalLong.empty());
    }

    /**
     * Checks a history. One that has an acknowledged add needs a successful read.
     *
     * @param history the adds and reads
     * @return at most one anomaly of each kind
     * @throws IllegalArgumentException if an element is added twice
     */
    public static List<Anomaly> check(History<SetOp, List<Long>> history) {
        return Unobserved.call(() -> new SetChecker(history).check());
    }

    private List<Anomaly> check() {
        var reads = adds.reads();
        adds.possible().forEach((element, add) -> {
            if (!add.isOpen()) {
                witnesses.put(element, add);
            }
        });
        reads.forEach(this::checkElements);
        finalReads(reads).forEach(this::checkLosses);
        if (reads.isEmpty() && !witnesses.isEmpty()) {
            anomalies.add(Anomaly.LOST, List.of(witnesses.values().iterator().next()),
                    () -> "no read succeeded, so the acknowledged elements cannot be found. Read the set at the end");
        }
        return anomalies.all();
    }

    private void checkElements(Operation<SetOp, List<Long>> read) {
        var seen = new HashSet<Long>();
        for (Long element : read.output()) {
            if (!seen.add(element)) {
                anomalies.add("duplicate", List.of(read), () -> "a read has " + element + " twice");
            }
            var witness = witnesses.get(element);
            if ((witness == null || read.end() < witness.end()) && adds.origin(element, read, anomalies) != null) {
                witnesses.put(element, read);
            }
        }
    }

    private Collection<Operation<SetOp, List<Long>>> finalReads(List<Operation<SetOp, List<Long>>> reads) {
        int lastAdd = adds.possible().values().stream().mapToInt(Operation::invoked).max().orElse(-1);
        var byClient = new LinkedHashMap<String, Operation<SetOp, List<Long>>>();
        for (var read : reads) {
            if (read.invoked() > lastAdd || read.invoked() == reads.get(reads.size() - 1).invoked()) {
                byClient.put(read.client(), read);
            }
        }
        return byClient.values();
    }

    private void checkLosses(Operation<SetOp, List<Long>> read) {
        var present = new HashSet<>(read.output());
        var lost = witnesses.entrySet().stream()
                .filter(known -> known.getValue().end() < read.invoked() && !present.contains(known.getKey())).toList();
        if (!lost.isEmpty()) {
            anomalies.add(Anomaly.LOST, List.of(lost.get(0).getValue(), read), () -> "a final read lacks the element "
                    + lost.get(0).getKey() + " (missing elements: " + lost.size() + " of " + witnesses.size() + ")");
        }
    }
}
