package dev.detsim.core.trace;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists an exception and all those behind it, so that a loop can copy them. It takes linear time and no recursion. It asks for identity hashes, so
 * use it only after the run that has thrown the exception.
 */
public final class ExceptionGraph {
    /** Takes the place of the index of a missing cause. */
    public static final int NONE = -1;

    private final Function<Throwable, List<Throwable>> collected;
    private final List<Node> nodes = new ArrayList<>();
    /** The index of each exception that was reached, or {@link #NONE} until it is listed. It is never iterated. */
    private final IdentityHashMap<Throwable, Integer> indexes = new IdentityHashMap<>();
    private final Deque<Visit> path = new ArrayDeque<>();

    /** An exception, with the indexes of the earlier nodes that it refers to. */
    public record Node(Throwable thrown, int cause, List<Integer> suppressed, List<Integer> collected) {
    }

    private record Visit(Throwable thrown, @Nullable Throwable cause, List<Throwable> suppressed,
            List<Throwable> collected,
            Iterator<Throwable> unvisited) {
    }

    private ExceptionGraph(Function<Throwable, List<Throwable>> collected) {
        this.collected = collected;
    }

    /** Returns each exception once, after those that it refers to. The last one is {@code thrown}. A reference that closes a cycle is left out. */
    public static List<Node> of(Throwable thrown) {
        return of(thrown, _ -> List.of());
    }

    /** Does the same, and also follows the failures that an exception has collected in another way. */
    public static List<Node> of(Throwable thrown, Function<Throwable, List<Throwable>> collected) {
        var graph = new ExceptionGraph(collected);
        graph.enter(thrown);
        while (!graph.path.isEmpty()) {
            if (graph.path.getLast().unvisited.hasNext()) {
                graph.enter(graph.path.getLast().unvisited.next());
            } else {
                graph.list(graph.path.removeLast());
            }
        }
        return graph.nodes;
    }

    private void enter(Throwable thrown) {
        if (indexes.size() < CauseChain.MOST && indexes.putIfAbsent(thrown, NONE) == null) {
            Throwable cause = thrown.getCause();
            List<Throwable> suppressed = List.of(thrown.getSuppressed());
            List<Throwable> others = collected.apply(thrown);
            path.addLast(new Visit(thrown, cause, suppressed, others,
                    Stream.concat(Stream.ofNullable(cause), Stream.concat(suppressed.stream(), others.stream()))
                            .toList()
                            .iterator()));
        }
    }

    private void list(Visit visit) {
        nodes.add(
                new Node(visit.thrown, indexOf(visit.cause), indexesOf(visit.suppressed), indexesOf(visit.collected)));
        indexes.put(visit.thrown, nodes.size() - 1);
    }

    private int indexOf(@Nullable Throwable thrown) {
        return Objects.requireNonNullElse(indexes.get(thrown), NONE);
    }

    private List<Integer> indexesOf(List<Throwable> some) {
        return some.stream().map(this::indexOf).filter(index -> index != NONE).toList();
    }
}
