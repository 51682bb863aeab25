package dev.detsim.tests.verdict;

import dev.detsim.Sim;
import dev.detsim.api.Detsim;
import dev.detsim.junit.Simulation;
import dev.detsim.runner.SeedSweep;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests with calls of {@code Detsim.sometimes} that no run reaches, or that only another test reaches. */
class UnreachedSamples {
    @Simulation(seeds = 50)
    void inABranch(Sim sim) {
        if (sim.seed() < 0) {
            Detsim.sometimes(true, "in a branch");
        }
    }

    @Simulation(seeds = 50)
    void inAHelperOfALambda() {
        List.<String>of().forEach(_ -> helper());
    }

    private void helper() {
        Detsim.sometimes(true, "in a helper");
    }

    @Simulation(seeds = 50)
    void inAClassThatIsNeverLoaded(Sim sim) {
        if (sim.seed() < 0) {
            new Thread(new Retry()).start();
        }
    }

    private static final class Retry implements Runnable {
        @Override
        public void run() {
            Detsim.sometimes(true, "in a callback");
        }
    }

    @Simulation(seeds = 50)
    void inOneSeed(Sim sim) {
        if (sim.seed() == 49) {
            Detsim.sometimes(true, "in the last seed");
        }
    }

    @Simulation(seeds = 50)
    void withoutACondition() {
    }

    @Simulation(seeds = 50)
    void withoutFaults() {
        scenario(false);
    }

    @Simulation(seeds = 50)
    void withFaults() {
        scenario(!Triggers.isEdited());
    }

    private static void scenario(boolean hasFaults) {
        if (hasFaults) {
            Detsim.sometimes(true, "in a shared helper");
        }
    }

    @Simulation(seeds = 50)
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void inALaterInvocation(boolean hasFaults) {
        if (hasFaults) {
            Detsim.sometimes(true, "in the second invocation");
        }
    }

    @Test
    void inASeedSweep() {
        SeedSweep.seeds(50).run(sim -> {
            if (sim.seed() < 0) {
                Detsim.sometimes(true, "in a sweep");
            }
        });
    }

    @Test
    void inAPlainTest() {
        List.<String>of().forEach(_ -> Detsim.sometimes(true, "in a plain test"));
    }
}
