package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.core.access.WorldAccess;
import dev.detsim.junit.Simulation;
import java.time.Duration;
import java.util.List;

/** A client that assumes that statements are fast. Saved plans depend on this code; see {@link Workers}. */
final class SlowDatabase {
    private static final Duration LEASE = Duration.ofMillis(500);

    @Simulation(seeds = 1_000)
    void writesWithinItsLease(Sim sim) throws InterruptedException {
        Node db = sim.node("db").main(() -> Thread.sleep(Long.MAX_VALUE)).start();
        var statements = WorldAccess.of(sim).slowStatements(db);
        sim.faults(Faults.swarm().only(FaultKind.SLOW_STATEMENT), List.of(db));
        for (int write = 0; write < 50; write++) {
            Duration latency = statements.nextDelay().plusMillis(100);
            Thread.sleep(latency);
            check(latency.compareTo(LEASE) < 0, "a write outlasted its lease");
        }
    }
}
