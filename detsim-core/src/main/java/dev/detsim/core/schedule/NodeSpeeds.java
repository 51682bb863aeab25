package dev.detsim.core.schedule;

import dev.detsim.core.plan.NodeSpeed;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Point;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * How fast nodes are: how long a thread takes to go on after it has waited, which also makes its timers late. A loop that hands work
 * to another thread and waits for it turns as often in a second as it would on a real machine.
 */
public final class NodeSpeeds {
    /** The fastest nodes take between this and twice as much, the slowest sixteen times as long. */
    private static final int FASTEST_NANOS = 2_000;
    private static final int SPEEDS = 5;
    private final long key;
    private final Map<String, NodeSpeed> known = new TreeMap<>();

    /** As the list says, and as the key of a run draws it for the other nodes. */
    NodeSpeeds(List<NodeSpeed> listed, long key) {
        this.key = key;
        listed.forEach(speed -> known.put(speed.node(), speed));
    }

    /** The speeds of all nodes that have run, and of those that were listed. */
    public List<NodeSpeed> all() {
        return List.copyOf(known.values());
    }

    /** The least time that the next step of a thread takes, in nanoseconds; the longest ones take twice as long. */
    int least(ThreadState thread) {
        return thread.at == Point.GO_ON ? Math.max(1, of(thread)) : 1;
    }

    /** The speed of the thread's node, in nanoseconds. */
    int of(ThreadState thread) {
        ProcessState process = thread.process;
        if (process.speed == 0) {
            process.speed = known.computeIfAbsent(process.host, this::drawn).nanos();
        }
        return process.speed;
    }

    private NodeSpeed drawn(String name) {
        return new NodeSpeed(name, FASTEST_NANOS << new Draws(key, "speed of " + name).below(SPEEDS));
    }
}
