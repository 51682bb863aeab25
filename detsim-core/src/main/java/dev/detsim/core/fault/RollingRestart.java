package dev.detsim.core.fault;

import dev.detsim.Fault;
import dev.detsim.core.node.SimNode;
import dev.detsim.core.process.StartUp;
import dev.detsim.core.time.Clock;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Restarts nodes one after another with SIGTERM. Unlike other faults, it lasts as long as the nodes need. */
final class RollingRestart implements Fault {
    /** How long a process has to end, and the next one to listen again. It is the default grace period of Kubernetes. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 10_000_000;

    private final Clock clock;
    private final Iterator<SimNode> nodes;
    /** The nanoseconds for which each node stays down. */
    private final long downtime;
    private final Runnable onStop;
    private final Runnable onEnd;
    private boolean isClosed;
    /** The node that has been stopped and not started again. */
    private Optional<SimNode> stopped = Optional.empty();

    RollingRestart(Clock clock, List<SimNode> nodes, long downtime, Runnable onStop, Runnable onEnd) {
        this.clock = clock;
        this.nodes = nodes.iterator();
        this.downtime = downtime;
        this.onStop = onStop;
        this.onEnd = onEnd;
    }

    /** Stops the first node. The end is always reported later, from a timer. */
    RollingRestart start() {
        var _ = clock.after(0, this::stopNext);
        return this;
    }

    private void stopNext() {
        while (!isClosed && nodes.hasNext()) {
            SimNode node = nodes.next();
            Optional<StartUp> process = node.startUp();
            if (process.isPresent()) {
                int ports = node.ports().size();
                onStop.run();
                node.stop(TIMEOUT);
                stopped = Optional.of(node);
                when(() -> !node.startUp().equals(process), Long.MAX_VALUE,
                        () -> when(() -> isClosed, clock.now() + downtime, () -> restart(node, ports)));
                return;
            }
        }
        if (!isClosed) {
            onEnd.run();
        }
    }

    /** Ports are counted, because a new process may get other ephemeral ones. */
    private void restart(SimNode node, int ports) {
        startIfDown();
        stopped = Optional.empty();
        when(() -> isClosed || (ports > 0 && node.ports().size() >= ports),
                clock.now() + (ports > 0 ? TIMEOUT.toNanos() : downtime),
                this::stopNext);
    }

    /** Runs an action when a condition has become true or the deadline has come. */
    private void when(BooleanSupplier condition, long deadline, Runnable action) {
        var _ = clock.after(Math.min(POLL_NANOS, deadline - clock.now()), () -> {
            if (condition.getAsBoolean() || clock.now() >= deadline) {
                action.run();
            } else {
                when(condition, deadline, action);
            }
        });
    }

    /** Stops no further node. One that is down starts at once, and one that is shutting down when it has ended. */
    @Override
    public void close() {
        isClosed = true;
        startIfDown();
    }

    private void startIfDown() {
        stopped.filter(node -> !node.isRunning()).ifPresent(node -> {
            stopped = Optional.empty();
            node.start();
        });
    }
}
