package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

class FaultOptionTest {
    @Simulation(seeds = 1)
    void findsTheBug(Sim sim) throws Exception {
        Scenarios.archive(sim);
    }

    @Test
    void startsEmpty() {
        assertEquals(0, new Shop().sold.get());
    }
}
