import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.time.Instant;

class SeedTest {
    @Simulation(seeds = 1, races = "off")
    void passesOnlySeedZero(Sim sim) {
        if (sim.seed() != 0) {
            throw new AssertionError("ran " + sim.seed() + " at " + Instant.now().getEpochSecond() + ".");
        }
    }
}
