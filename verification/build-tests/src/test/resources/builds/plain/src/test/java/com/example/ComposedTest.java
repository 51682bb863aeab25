package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ComposedTest {
    @BeforeAll
    static void start(Sim sim) {
        sim.node("idle");
    }

    @Nested
    class Booking {
        @Simulation
        @ParameterizedTest
        @ValueSource(ints = {0, 2})
        void sellsOnce(int buyers, Sim sim) throws Exception {
            assertEquals(0, buyers == 2 ? new Seats().bookTwice() : 0);
        }
    }
}
