package dev.detsim.core.node;

import dev.detsim.Exit;
import dev.detsim.core.time.Clock;
import dev.detsim.core.time.Span;
import dev.detsim.core.trace.Durations;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Waits for a state of a node, in a thread of the simulation. */
final class NodeWaits {
    private static final long POLL_NANOS = 10_000_000;
    private static final int HIGHEST_PORT = 65_535;

    private final SimNode node;
    private final Clock clock;

    NodeWaits(SimNode node, Clock clock) {
        this.node = node;
        this.clock = clock;
    }

    void awaitPort(int port, Duration timeout) throws InterruptedException {
        if (port < 1 || port > HIGHEST_PORT) {
            throw new IllegalArgumentException(
                    "the port of node [" + node + "] is [" + port + "]: expected 1 to " + HIGHEST_PORT);
        }
        if (!await(timeout, () -> node.ports().contains(port))) {
            throw new AssertionError(
                    "node [" + node + "] did not listen on port " + port + within(timeout) + ": " + state());
        }
    }

    Exit awaitExit(Duration timeout) throws InterruptedException {
        var process = node.supervisor().process()
                .orElseThrow(() -> new IllegalStateException(
                        "node [" + node + "] has never been started: call start() before awaitExit(...)"));
        if (!await(timeout, () -> !process.alive())) {
            throw new AssertionError("the process of node [" + node + "] did not end" + within(timeout));
        }
        return node.exit().orElseThrow(() -> new IllegalStateException(
                "node [" + node
                        + "] has lost its power, so its process has no exit status: wait for !isRunning() with sim.eventually instead"));
    }

    private boolean await(Duration timeout, BooleanSupplier condition) throws InterruptedException {
        long nanos = Span.nanos(timeout, () -> "the timeout of waiting for node [" + node + "] is");
        long start = clock.now();
        while (!condition.getAsBoolean()) {
            if (clock.now() - start >= nanos) {
                return false;
            }
            Thread.sleep(Duration.ofNanos(Math.min(POLL_NANOS, nanos - (clock.now() - start))));
        }
        return true;
    }

    private static String within(Duration timeout) {
        return " within " + Durations.text(timeout.toNanos()) + " of virtual time";
    }

    private String state() {
        if (node.isRunning()) {
            return node.ports().isEmpty() ? "it runs, but listens on no port" : "it listens on " + node.ports();
        }
        return node.exit()
                .map(exit -> ("its process has exited with status " + exit.status() + "\n" + exit.lastWords()).strip())
                .orElse("it is not running");
    }
}
