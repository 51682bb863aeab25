package dev.detsim.servers.common;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** The writes that wait for the second phase of their commit, which any session can decide. */
public final class PreparedTransactions {
    /** Several servers can have a transaction with the same ID. They are taken to end in the order in which they were prepared. */
    private final Map<String, Queue<List<Runnable>>> byId = new HashMap<>(); // never iterated

    /** Creates the record of one run. */
    public PreparedTransactions() {
    }

    void add(String id, List<Runnable> writes) {
        byId.computeIfAbsent(id, absent -> new ArrayDeque<>()).add(List.copyOf(writes));
    }

    Optional<List<Runnable>> remove(String id) {
        return Optional.ofNullable(byId.get(id)).map(Queue::poll);
    }
}
