package dev.detsim.runner.output.viewer;

import dev.detsim.core.trace.Payload.FaultChange.Cut;
import dev.detsim.runner.output.viewer.Span.State;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds out when nodes were cut off: while faults separate them from more than half of the other nodes that the partitions in force name.
 * So in a ring of partitions that leaves a majority to everybody, nobody is.
 */
final class CutOffs {
    private final List<Change> changes = new ArrayList<>();

    /** A fault of the network has begun or ended. */
    private record Change(int at, long step, Cut fault, boolean begins) {
    }

    /** The nodes that each node cannot talk with, in both directions; itself if it can talk with none. */
    private static final class Lost {
        private final Map<String, Set<String>> all = new TreeMap<>();

        void add(Cut cut) {
            cut.one().forEach(node -> add(node, cut.other().isEmpty() ? List.of(node) : cut.other()));
            cut.other().forEach(node -> add(node, cut.one()));
        }

        private void add(String node, List<String> peers) {
            all.computeIfAbsent(node, _ -> new TreeSet<>()).addAll(peers);
        }

        boolean isCutOff(String node) {
            Set<String> lost = all.getOrDefault(node, Set.of());
            return lost.contains(node) || lost.size() * 2 > Math.max(0, all.size() - 1);
        }

        String words(String node) {
            Set<String> lost = all.getOrDefault(node, Set.of());
            return "from " + (lost.contains(node) ? "all nodes" : String.join(", ", lost));
        }
    }

    /** Takes the beginning or end of a fault, which is the event with that number. */
    void add(int at, long step, Cut fault, boolean begins) {
        changes.add(new Change(at, step, fault, begins));
    }

    /** All of them, when there are {@code count} events and no more. Faults that begin in one step are looked at together. */
    List<Span> all(int count) {
        List<Span> over = new ArrayList<>();
        Map<String, Span> open = new TreeMap<>();
        List<Cut> inForce = new ArrayList<>();
        for (int i = 0; i < changes.size(); i++) {
            Change change = changes.get(i);
            if (change.begins) {
                inForce.add(change.fault);
            } else {
                inForce.remove(change.fault);
            }
            if (i + 1 == changes.size() || changes.get(i + 1).step != change.step) {
                update(open, over, inForce, change.at);
            }
        }
        open.values().forEach(span -> over.add(span.until(count)));
        return over;
    }

    private static void update(Map<String, Span> open, List<Span> over, List<Cut> inForce, int at) {
        var lost = new Lost();
        inForce.forEach(lost::add);
        open.values().stream().filter(span -> !lost.isCutOff(span.node())).toList().forEach(span -> {
            open.remove(span.node());
            over.add(span.until(at));
        });
        lost.all.keySet().stream().filter(lost::isCutOff)
                .forEach(node -> open.putIfAbsent(node, new Span(State.CUT, node, at, 0, lost.words(node))));
    }
}
