package dev.detsim.tests.verdict;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;

/** Bugs of {@link SimulationSamples}, with the search that finds each in its annotation. */
class AnnotatedSearches {
    private final SimulationSamples samples = new SimulationSamples();

    @Simulation(seeds = 1, enumerate = "faults")
    void faults(Sim sim) throws Exception {
        samples.staleLock(sim);
    }

    @Simulation(seeds = 1, enumerate = "disk-states")
    void diskStates(Sim sim) throws Exception {
        samples.lostPages(sim);
    }

    @Simulation(seeds = 1, enumerate = "schedules:1h")
    void schedules() throws Exception {
        samples.preemptedWriter();
    }

    @Simulation(seeds = 2, races = "fail")
    void races() throws InterruptedException {
        samples.dataRaceUntilEdited();
    }
}
