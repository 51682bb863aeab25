package dev.detsim.tests.parity.base;

import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.Assertions;

/** A subclass in another package cannot override this test. */
public abstract class OtherPackage {
    @Simulation
    void test() {
        Assertions.fail("in the superclass");
    }
}
