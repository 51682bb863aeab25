class SeedTest {
    @dev.detsim.junit.Simulation(seeds = 1, races = "off")
    void failsSeedSeven(dev.detsim.Sim sim) {
        if (sim.seed() == 7) {
            throw new AssertionError("the bug");
        }
    }
}
