package dev.detsim.check;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Finds messages that fit into no single order of a log. If receivers miss messages, each pair of them can agree although all together do not.
 *
 * <p>The graph has two vertices for each send: an even one for its message, and an odd one for the moment of its invocation. The moments form
 * a chain, so the order in real time needs only one edge from each message.
 */
final class LogOrder {

    private LogOrder() {
    }

    /**
     * Returns the messages of one group of cycles; empty if there is an order.
     *
     * @param sends the sends by their messages, in the order of their invocations
     * @param views the messages of each receiver, in the order of their arrival
     */
    static List<Long> conflicting(Map<Long, Operation<QueueOp, List<Long>>> sends, List<Set<Long>> views) {
        var messages = List.copyOf(sends.keySet());
        var edges = realTimeEdges(List.copyOf(sends.values()));
        var vertices = new HashMap<Long, Integer>();
        messages.forEach(message -> vertices.put(message, 2 * vertices.size()));
        for (var view : views) {
            var path = view.stream().map(vertices::get).toList();
            IntStream.range(1, path.size()).forEach(i -> edges.get(path.get(i - 1)).add(path.get(i)));
        }
        int[] component = Components.of(edges.size(), vertex -> edges.get(vertex).size(),
                (vertex, edge) -> edges.get(vertex).get(edge));
        int cyclic = IntStream.range(0, component.length).filter(vertex -> component[vertex] != vertex)
                .map(vertex -> component[vertex]).findFirst().orElse(-1);
        return IntStream.range(0, messages.size()).filter(i -> component[2 * i] == cyclic).mapToObj(messages::get)
                .toList();
    }

    private static List<List<Integer>> realTimeEdges(List<Operation<QueueOp, List<Long>>> sends) {
        int[] invocations = sends.stream().mapToInt(Operation::invoked).toArray();
        var edges = new ArrayList<List<Integer>>();
        for (int i = 0; i < sends.size(); i++) {
            int firstLater = -Arrays.binarySearch(invocations, sends.get(i).end()) - 1;
            edges.add(new ArrayList<>(firstLater < sends.size() ? List.of(2 * firstLater + 1) : List.of()));
            edges.add(i + 1 < sends.size() ? List.of(2 * i, 2 * i + 3) : List.of(2 * i));
        }
        return edges;
    }
}
