package dev.detsim.check;

import java.util.Arrays;
import java.util.function.IntBinaryOperator;
import java.util.function.IntUnaryOperator;

/** Tarjan's algorithm for strongly connected components. It uses no recursion, because a path can be as long as the history. */
final class Components {
    private final int[] component;
    private final int[] number;
    private final int[] low;
    private final int[] nextEdge;
    private final int[] path;
    private final int[] open;
    private int visited;
    private int pathSize;
    private int openSize;

    private Components(int vertices) {
        component = new int[vertices];
        number = new int[vertices];
        low = new int[vertices];
        nextEdge = new int[vertices];
        path = new int[vertices];
        open = new int[vertices];
        Arrays.fill(component, -1);
    }

    /** Returns one vertex of its component for each vertex. {@code target} gives the end of a vertex's n-th edge, or -1 to skip that edge. */
    static int[] of(int vertices, IntUnaryOperator degree, IntBinaryOperator target) {
        var search = new Components(vertices);
        for (int root = 0; root < vertices; root++) {
            if (search.number[root] == 0) {
                search.searchFrom(root, degree, target);
            }
        }
        return search.component;
    }

    private void searchFrom(int root, IntUnaryOperator degree, IntBinaryOperator target) {
        enter(root);
        while (pathSize > 0) {
            int vertex = path[pathSize - 1];
            if (nextEdge[vertex] == degree.applyAsInt(vertex)) {
                leave(vertex);
                continue;
            }
            int next = target.applyAsInt(vertex, nextEdge[vertex]++);
            if (next >= 0 && number[next] == 0) {
                enter(next);
            } else if (next >= 0 && component[next] < 0) {
                low[vertex] = Math.min(low[vertex], number[next]);
            }
        }
    }

    private void enter(int vertex) {
        number[vertex] = ++visited;
        low[vertex] = visited;
        path[pathSize++] = vertex;
        open[openSize++] = vertex;
    }

    private void leave(int vertex) {
        if (--pathSize > 0) {
            low[path[pathSize - 1]] = Math.min(low[path[pathSize - 1]], low[vertex]);
        }
        while (low[vertex] == number[vertex] && component[vertex] < 0) {
            component[open[--openSize]] = vertex;
        }
    }
}
