package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.process.StartUp;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Keeps randomly chosen crashes from hitting a node again and again before it has started. One crash during start-up is allowed, because it
 * tests recovery. The next one has to wait until the node has had time to start.
 *
 * <p>
 * A server has started when it listens on a port, and another program when it first uses the network or its disk. The guard predicts this
 * from the node's earlier starts, because a fault is chosen before it is due.
 */
final class StartUpGuard {
    /** A node that never uses a device never counts as started. It must still be crashed now and then. In nanoseconds. */
    private static final long LONGEST_GUESS = 10_000_000_000L;

    private final Map<String, History> nodes = new TreeMap<>();

    /** What is known about one node. Times are in virtual nanoseconds. */
    private static final class History {
        boolean isServer;
        /** How long its start-up takes; twice the longest attempt if none has finished. */
        long needs;
        long startsAt;
        boolean wasHitWhileStarting;

        boolean isStartingAt(long time) {
            return time < startsAt + needs;
        }
    }

    /** Learns from the running process of a node. */
    void observe(String node, StartUp process, long now) {
        History history = history(node);
        history.isServer |= process.untilListening().isPresent();
        history.startsAt = Math.max(history.startsAt, process.began());
        history.needs = (history.isServer ? process.untilListening() : process.untilIo())
                .orElse(Math.max(history.needs, Math.min(LONGEST_GUESS, 2 * (now - process.began()))));
    }

    /** Returns whether a fault may be injected. If so, it is assumed to happen. */
    boolean admits(FaultEvent fault) {
        if (fault.kind() != FaultKind.KILL && fault.kind() != FaultKind.POWER_OFF) {
            return true;
        }
        List<History> victims = fault.targets().stream().map(this::history).toList();
        if (victims.stream().anyMatch(victim -> victim.wasHitWhileStarting && victim.isStartingAt(fault.at()))) {
            return false;
        }
        for (History victim : victims) {
            victim.wasHitWhileStarting = victim.isStartingAt(fault.at()) || victim.needs == 0 && !victim.isServer;
            victim.startsAt = fault.end();
        }
        return true;
    }

    private History history(String node) {
        return nodes.computeIfAbsent(node, _ -> new History());
    }
}
