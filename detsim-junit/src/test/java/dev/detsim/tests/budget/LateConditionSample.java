package dev.detsim.tests.budget;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;

/** A JVM that loads this class warns about its condition until a sweep meets it. */
public final class LateConditionSample {
    @Simulation
    void elects(Sim sim) {
        Detsim.sometimes(sim.seed() >= 1_000, "a leader is elected");
    }
}
