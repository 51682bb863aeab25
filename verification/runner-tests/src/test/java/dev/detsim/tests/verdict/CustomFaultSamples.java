package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.CustomFault;
import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Tests with faults of their own, which must fail. */
class CustomFaultSamples {
    private final AtomicBoolean hasLostData = new AtomicBoolean();

    /** A snapshot of a node that is down loses data. The other custom fault is harmless. */
    @Simulation(seeds = 50)
    void needsTwoFaults(Sim sim) throws Exception {
        run(sim, CustomFault.of("snapshot", node -> hasLostData.compareAndSet(false, !node.isRunning())),
                CustomFault.of("inspect", Node::isRunning));
        assertThat(hasLostData).isFalse();
    }

    @Simulation(seeds = 50)
    void alwaysThrows(Sim sim) throws Exception {
        run(sim, CustomFault.of("snapshot", _ -> {
            throw new IOException("wrong port");
        }));
    }

    private static void run(Sim sim, CustomFault... custom) throws InterruptedException {
        var nodes = sim.nodes("n", 3);
        nodes.forEach(node -> node.main(() -> Thread.sleep(Long.MAX_VALUE)).start());
        sim.faults(Faults.swarm().only(FaultKind.KILL), nodes, custom);
        Thread.sleep(10_000);
        sim.heal();
    }
}
