package dev.detsim.core.world.diagnostics;

import dev.detsim.core.trace.CounterNames;
import java.util.Set;
import java.util.TreeSet;

/** Finds the largest number of fault targets that were down at the same time. A node is down from the end of its process until its next start. */
public final class DownNodes {
    private final Set<String> targets = new TreeSet<>();
    private final Set<String> down = new TreeSet<>();
    private long most;

    /** Adds a target for the rest of the run. */
    public void watch(String node) {
        targets.add(node);
    }

    /** Notes that the process of a node has ended. */
    public void add(String node) {
        down.add(node);
        most = Math.max(most, down.stream().filter(targets::contains).count());
    }

    /** Notes that a node has started. */
    public void remove(String node) {
        down.remove(node);
    }

    /** Adds the result to the counters of a run with targets. */
    public void countIn(RunLog log) {
        if (!targets.isEmpty()) {
            log.count(CounterNames.MOST_DOWN + targets.size(), most);
        }
    }
}
