package dev.detsim.check;

import dev.detsim.check.Dependency.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds a short cycle of one family in the dependency graph. To exclude two anti-dependencies in a row, each transaction has two vertices. The
 * odd one is entered by an anti-dependency, and cannot be left by one.
 */
final class CycleSearch {
    /** The number of vertices from which the shortest cycle is searched. Each search takes linear time. */
    private static final int STARTS = 16;

    private final List<TransactionNode> nodes;
    private final Kind weakest;
    private final boolean allowsAdjacent;

    private CycleSearch(List<TransactionNode> nodes, Kind weakest, boolean allowsAdjacent) {
        this.nodes = nodes;
        this.weakest = weakest;
        this.allowsAdjacent = allowsAdjacent;
    }

    /** Reports a cycle of each family that the level forbids. */
    static void run(List<TransactionNode> nodes, Isolation level, Anomalies anomalies) {
        var searches = new ArrayList<>(List.of(new CycleSearch(nodes, Kind.WRITE_WRITE, true)));
        if (!level.allowsDirtyReads()) {
            searches.add(new CycleSearch(nodes, Kind.WRITE_READ, true));
        }
        if (level.hasSnapshots()) {
            searches.add(new CycleSearch(nodes, Kind.READ_WRITE, false));
        }
        if (level.isSerializable()) {
            searches.add(new CycleSearch(nodes, Kind.READ_WRITE, true));
        }
        searches.forEach(search -> search.shortest().map(Cycle::new).ifPresent(cycle -> cycle.reportTo(anomalies)));
    }

    /** Returns the vertex that an edge leads to from this one, or -1 if this search does not use it there. */
    private int target(int vertex, Dependency edge) {
        boolean isMarked = edge.isAnti() && !allowsAdjacent;
        return edge.kind().compareTo(weakest) > 0 || (isMarked && vertex % 2 == 1) ? -1
                : 2 * edge.to().index + (isMarked ? 1 : 0);
    }

    private List<Dependency> edges(int vertex) {
        return nodes.get(vertex / 2).successors;
    }

    private Optional<List<Dependency>> shortest() {
        int[] component = Components.of(2 * nodes.size(), vertex -> edges(vertex).size(),
                (vertex, edge) -> target(vertex, edges(vertex).get(edge)));
        int[] sizes = new int[component.length];
        IntStream.of(component).forEach(number -> sizes[number]++);
        int[] onCycles = IntStream.range(0, component.length).filter(vertex -> sizes[component[vertex]] > 1).toArray();
        int starts = Math.min(STARTS, onCycles.length);
        return IntStream.range(0, starts)
                .mapToObj(i -> through(onCycles[(int) ((long) i * onCycles.length / starts)], component))
                .min(Comparator.comparingInt(List::size));
    }

    /** Searches breadth first, within the component of a vertex that is on a cycle. */
    private List<Dependency> through(int start, int[] component) {
        record Arrival(int from, Dependency edge) {
        }
        var arrivals = new HashMap<Integer, Arrival>();
        var queue = new ArrayDeque<>(List.of(start));
        while (!arrivals.containsKey(start)) {
            int vertex = queue.remove();
            for (var edge : edges(vertex)) {
                int next = target(vertex, edge);
                if (next >= 0 && component[next] == component[start]
                        && arrivals.putIfAbsent(next, new Arrival(vertex, edge)) == null) {
                    queue.add(next);
                }
            }
        }
        var cycle = new ArrayList<Dependency>();
        int vertex = start;
        do {
            var arrival = Objects.requireNonNull(arrivals.get(vertex));
            cycle.add(arrival.edge);
            vertex = arrival.from;
        } while (vertex != start);
        Collections.reverse(cycle);
        return cycle;
    }
}
