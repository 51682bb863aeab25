package dev.detsim.samples.raft.simulation;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.samples.raft.storage.ObservedStorage;
import org.junit.jupiter.api.Tag;

/** The main job: whatever fails, a Raft cluster keeps its promises, and makes progress once all is well again. */
@Tag("slow")
class RaftSimulationTest {
    @Simulation(seeds = 20, timeLimit = "60s")
    void keepsPromises(Sim sim) throws Exception {
        RaftScenario.run(sim, Shape.of(sim.seed()).faults(), ObservedStorage::open);
    }
}
