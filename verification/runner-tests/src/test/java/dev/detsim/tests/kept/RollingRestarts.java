package dev.detsim.tests.kept;

import static dev.detsim.tests.kept.Workers.check;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Replicas that do not recover a session from their peers when they start. Saved plans depend on this code; see {@link Workers}. */
final class RollingRestarts {
    private final Set<String> holders = ConcurrentHashMap.newKeySet();

    @Simulation(seeds = 1_000)
    void keepsASession(Sim sim) throws InterruptedException {
        List<Node> replicas = sim.nodes("replica", 3);
        replicas.forEach(replica -> replica.main(() -> {
            holders.remove(replica.name());
            Thread.sleep(Long.MAX_VALUE);
        }).start());
        Thread.sleep(1_000);
        replicas.forEach(replica -> holders.add(replica.name()));
        sim.faults(Faults.swarm().only(FaultKind.ROLLING_RESTART), replicas);
        Thread.sleep(20_000);
        check(!holders.isEmpty(), "no replica has the session");
    }
}
