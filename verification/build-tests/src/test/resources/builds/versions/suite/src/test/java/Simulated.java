class Simulated {
    @dev.detsim.junit.Simulation(seeds = 1, races = "off")
    void passes() {
    }
}
