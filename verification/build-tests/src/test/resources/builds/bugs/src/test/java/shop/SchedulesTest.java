package shop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Test;

class SchedulesTest {
    @Simulation(seeds = 1, enumerate = "schedules")
    void findsTheBug() throws Exception {
        Scenarios.sell();
    }

    @Test
    void startsEmpty() {
        assertEquals(0, new Shop().sold.get());
    }
}
