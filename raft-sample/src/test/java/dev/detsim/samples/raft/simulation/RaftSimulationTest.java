package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.samples.raft.storage.ObservedStorage;

/** The main job: whatever fails, a Raft cluster keeps its promises, and makes progress once all is well again. */
class RaftSimulationTest {
    /** Fewer would show little. Most seeds have over 800; one of 1,400, with many partitions, had 225. */
    private static final int OPERATIONS = 100;

    @Simulation(seeds = 20, timeLimit = "60s")
    void keepsPromises(Sim sim) throws Exception {
        RaftScenario raft =
                RaftScenario.start(sim, Faults.swarm().with(FaultKind.DISK_ERROR).quorum(3), ObservedStorage::open);
        raft.suffer();
        raft.requireProgress();
        assertThat(raft.finish()).isGreaterThanOrEqualTo(OPERATIONS);
    }
}
