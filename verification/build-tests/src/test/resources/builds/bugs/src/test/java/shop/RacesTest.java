package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

class RacesTest {
    @Simulation(seeds = 2, races = "fail")
    void findsTheBug() throws Exception {
        Scenarios.visit();
    }

    @Test
    void startsEmpty() {
        assertEquals(0, new Shop().sold.get());
    }
}
