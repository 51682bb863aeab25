package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Invariants are checked at the end of a simulation's method, and again after its {@code @AfterEach} methods. */
class TeardownInvariantsTest {
    static class Fixture {
        private final List<Integer> balances = new ArrayList<>(List.of(0));
        private Runnable teardown = () -> balances.set(0, 0);

        private void watch(Sim sim, int every) {
            sim.always("no debt", every, () -> balances.getFirst() >= 0);
        }

        @AfterEach
        void tearDown() {
            teardown.run();
        }

        @Simulation(seeds = 3, races = "off")
        void repairedByTeardown(Sim sim) {
            watch(sim, 1);
            balances.set(0, -1);
        }

        @Simulation(seeds = 3, races = "off")
        void periodicAndRepairedByTeardown(Sim sim) {
            watch(sim, 1000);
            balances.set(0, -1);
        }

        @Simulation(seeds = 3, races = "off")
        void brokenByTeardown(Sim sim) {
            watch(sim, 1);
            teardown = () -> balances.set(0, -1);
        }

        @Simulation(seeds = 3, races = "off")
        void brokenAndAborted(Sim sim) {
            watch(sim, 1);
            balances.set(0, -1);
            abort();
        }

        @Simulation(seeds = 3, races = "off")
        void releasedByTeardown(Sim sim) {
            watch(sim, 1);
            teardown = balances::clear;
        }
    }

    private static Optional<Throwable> run(String method) {
        var engine = new RealEngine();
        engine.knobs.putAll(Map.of("detsim.explain", "0"));
        return engine.run(Fixture.class, method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"repairedByTeardown", "periodicAndRepairedByTeardown", "brokenByTeardown",
        "brokenAndAborted"})
    void aViolationAtTheEndFails(String method) {
        assertThat(run(method)).get().asString().contains("seed 0 failed: invariant [no debt] does not hold");
    }

    @Test
    void aFixtureThatTeardownReleasesViolatesNothing() {
        assertThat(run("releasedByTeardown")).isEmpty();
    }
}
