import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.junit.Simulation;
import java.io.File;
import org.junit.jupiter.api.Test;

class SettingsTest {
    @Test
    void seesTheSettingsOfTheTask() {
        assertEquals("open yes true",
                System.getenv("SHOP") + " " + System.getProperty("provided") + " " + new File("test/java").exists());
    }

    @Simulation(seeds = 7, races = "off")
    void countsSeeds() {
    }
}
