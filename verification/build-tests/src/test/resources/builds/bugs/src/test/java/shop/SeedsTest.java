package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

class SeedsTest {
    @Simulation(seeds = 100)
    void findsTheBug() throws Exception {
        Scenarios.sell();
    }

    @Test
    void startsEmpty() {
        assertEquals(0, new Shop().sold.get());
    }
}
