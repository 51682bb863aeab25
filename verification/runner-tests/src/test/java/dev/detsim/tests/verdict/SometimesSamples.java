package dev.detsim.tests.verdict;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;

/** Simulations whose conditions only a search can meet, or nothing. */
class SometimesSamples {
    @Simulation(seeds = 100, enumerate = "faults")
    void sometimesAfterAFault(Sim sim) throws Exception {
        Detsim.sometimes(Triggers.staleLock(sim) == 1, "a lock is recovered");
    }

    @Simulation(seeds = 100, enumerate = "disk-states")
    void sometimesInADiskState(Sim sim) throws Exception {
        Detsim.sometimes(Triggers.lostPages(sim) == 1, "pages alternate");
    }

    @Simulation(seeds = 100, enumerate = "schedules:1h")
    void sometimesInASchedule() throws Exception {
        Detsim.sometimes(Triggers.preemptedWriter() == 1, "the writer is preempted");
    }

    @Simulation(seeds = 100)
    void neverElects() {
        Detsim.sometimes(false, "a leader is elected");
    }
}
