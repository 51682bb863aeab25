package dev.detsim.tests.verdict;

import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import java.util.List;
import org.junit.jupiter.api.AfterEach;

/** A test whose teardown has a call of {@code Detsim.sometimes} that no run reaches. */
class UnreachedTeardownSample {
    @Simulation(seeds = 50)
    void inTheTeardown() {
    }

    @AfterEach
    void closeAll() {
        List.<String>of().forEach(_ -> Detsim.sometimes(true, "in the teardown"));
    }
}
