package dev.detsim.tests.kept;

import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.nio.file.Files;

/** Drives {@link LeakyStore}, in the versions of {@link FixableBugs}. */
final class FixableLeak {
    @Simulation(seeds = 2)
    void saves() throws IOException {
        LeakyStore.save(Files.createTempFile("store", ".bin"), "FIXED".equals(System.getProperty(FixableBugs.VERSION)));
    }
}
