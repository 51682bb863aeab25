import dev.detsim.junit.Simulation;

class NewTest {
    @Simulation(seeds = 2, races = "off")
    void sleeps() throws InterruptedException {
        Thread.sleep(60_000);
    }
}
