package dev.detsim.samples.raft.simulation;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.samples.raft.simulation.LazyStorage.Change;
import dev.detsim.samples.raft.simulation.SimulatedCluster.Storages;
import dev.detsim.samples.raft.storage.CarelessStorage;
import dev.detsim.samples.raft.storage.FileStorage;

/** The same faults for storage that keeps its word, and for six that do not: these must fail. */
class PlantedBugs {
    @Simulation(seeds = 40, timeLimit = "60s")
    void none(Sim sim) throws Exception {
        run(sim, FileStorage::new);
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void voteNotForced(Sim sim) throws Exception {
        run(sim, directory -> new LazyStorage(new FileStorage(directory), Change.VOTE));
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void entriesNotForced(Sim sim) throws Exception {
        run(sim, directory -> new LazyStorage(new FileStorage(directory), Change.ENTRIES));
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void truncationNotForced(Sim sim) throws Exception {
        run(sim, directory -> new LazyStorage(new FileStorage(directory), Change.TRUNCATION));
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void namesNotForced(Sim sim) throws Exception {
        run(sim, CarelessStorage::withoutForceOfNames);
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void snapshotNotForced(Sim sim) throws Exception {
        run(sim, CarelessStorage::withoutForceBeforeMove);
    }

    @Simulation(seeds = 1000, timeLimit = "60s")
    void noChecksum(Sim sim) throws Exception {
        run(sim, CarelessStorage::withoutChecksum);
    }

    private static void run(Sim sim, Storages storages) throws Exception {
        RaftScenario.run(sim, RaftScenario.HARSH, storages);
    }
}
