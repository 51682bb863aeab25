package dev.detsim.check;

import dev.detsim.check.Dependency.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cycle of dependencies, in which each edge starts where the one before it ends. */
record Cycle(List<Dependency> edges) {

    /** Joins consecutive edges of real time, because the transactions between them explain nothing. */
    Cycle {
        var joined = new ArrayList<Dependency>();
        for (var edge : edges) {
            int last = joined.size() - 1;
            if (last >= 0 && edge.kind() == Kind.REAL_TIME && joined.get(last).kind() == Kind.REAL_TIME) {
                joined.set(last, new Dependency(joined.get(last).from(), edge.to(), Kind.REAL_TIME, "", 0));
            } else {
                joined.add(edge);
            }
        }
        edges = List.copyOf(joined);
    }

    void reportTo(Anomalies anomalies) {
        anomalies.addTransactions(family() + (count(Kind.REAL_TIME) > 0 ? "-realtime" : ""),
                edges.stream().map(Dependency::from).toList(),
                () -> "each of these transactions must come before the next, and the last before the first"
                        + IntStream.range(0, edges.size())
                                .mapToObj(i -> "\n  " + edges.get(i).reason("T" + (i + 1), "T" + (after(i) + 1)))
                                .collect(Collectors.joining()));
    }

    private String family() {
        if (count(Kind.READ_WRITE) == 0) {
            return count(Kind.WRITE_READ) == 0 ? "G0" : "G1c";
        }
        if (edges.stream().filter(Dependency::isAnti).count() <= 1) {
            return "G-single";
        }
        return IntStream.range(0, edges.size()).anyMatch(i -> edges.get(i).isAnti() && edges.get(after(i)).isAnti())
                ? "G2-item" : "G-nonadjacent";
    }

    private int after(int index) {
        return (index + 1) % edges.size();
    }

    private long count(Kind kind) {
        return edges.stream().filter(edge -> edge.kind() == kind).count();
    }
}
