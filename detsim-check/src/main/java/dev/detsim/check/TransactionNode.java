package dev.detsim.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;

/** A transaction in the dependency graph. */
final class TransactionNode {
    final int index;
    final Operation<Transaction, List<List<Long>>> operation;
    final boolean isAborted;
    final List<Dependency> successors = new ArrayList<>();
    /** The lists in which no read contains one of its appends, although it has committed. Only filled under snapshot isolation. */
    final List<String> unreadLists = new ArrayList<>();
    /** Whether it was acknowledged, or a read of committed data contains one of its appends. */
    boolean isCommitted;

    private TransactionNode(int index, Operation<Transaction, List<List<Long>>> operation, boolean isAborted) {
        this.index = index;
        this.operation = operation;
        this.isAborted = isAborted;
        isCommitted = !operation.isOpen();
    }

    /** Returns the nodes of a history. Those that may have committed come first, in the order of their invocations. */
    static List<TransactionNode> of(History<Transaction, List<List<Long>>> history) {
        var nodes = new ArrayList<TransactionNode>();
        synchronized (history) {
            history.operations().forEach(operation -> nodes.add(new TransactionNode(nodes.size(), operation, false)));
            history.failed().forEach(operation -> nodes.add(new TransactionNode(nodes.size(), operation, true)));
        }
        return nodes;
    }

    /** Adds an edge, unless it is a loop or touches an aborted transaction. */
    void precedes(TransactionNode later, Dependency.Kind kind, String key, long value) {
        if (later != this && !isAborted && !later.isAborted) {
            successors.add(new Dependency(this, later, kind, key, value));
        }
    }

    /** Adds edges from each transaction to those that start after its end, except for edges that two others imply. */
    static void addRealTimeOrder(List<TransactionNode> nodes) {
        var running = new PriorityQueue<TransactionNode>(Comparator.comparingInt(node -> node.operation.end()));
        var latest = new LinkedHashSet<TransactionNode>();
        for (var node : nodes) {
            while (!running.isEmpty() && running.element().operation.end() < node.operation.invoked()) {
                var ended = running.remove();
                latest.removeIf(earlier -> earlier.operation.end() < ended.operation.invoked());
                latest.add(ended);
            }
            latest.forEach(earlier -> earlier.precedes(node, Dependency.Kind.REAL_TIME, "", 0));
            running.add(node);
        }
    }
}
