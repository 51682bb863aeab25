package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Fault;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verdicts of tests whose own faults miss their traffic. */
@Tag("slow")
class ScriptedFaultSweepTest {
    @TempDir
    Path home;

    static final class Samples {
        private static void holdNumbers(Sim sim, String receiver, Object message) throws InterruptedException {
            sim.node("server");
            try (Fault _ = sim.network().only(packet -> packet.message() instanceof Integer).hold()) {
                sim.network().mailbox().send(receiver, message);
                Thread.sleep(100);
            }
        }

        @Simulation(seeds = 50)
        void neverSelects(Sim sim) throws InterruptedException {
            holdNumbers(sim, "server", "word");
        }

        @Simulation(seeds = 3)
        void neverSelectsInFewSeeds(Sim sim) throws InterruptedException {
            holdNumbers(sim, "server", "word");
        }

        @Simulation(seeds = 50)
        void sometimesSelects(Sim sim) throws InterruptedException {
            holdNumbers(sim, "server", ThreadLocalRandom.current().nextInt(4) == 0 ? (Object) 1 : "word");
        }

        @Simulation(seeds = 2)
        void staysOnItsNode(Sim sim) throws InterruptedException {
            holdNumbers(sim, "test", 1);
        }
    }

    private BuildResult run(String test) throws Exception {
        return Build.of(home, Samples.class, test).run();
    }

    @Test
    void aFaultThatMeetsNoTrafficInAnySeedFailsTheTest() throws Exception {
        assertThat(run("neverSelects").expectStatus(1).output()).contains(
                "faults that the test asks for met no traffic in 50 seeds: [hold at ScriptedFaultSweepTest.java:");
    }

    @Test
    void soDoesOneInATestWithFewSeedsUnlessOnlySomeOfThemRun() throws Exception {
        assertThat(run("neverSelectsInFewSeeds").expectStatus(1).output()).contains("met no traffic in 3 seeds");
        Build.of(home, Samples.class, "neverSelectsInFewSeeds").with("seeds=2").run().expectStatus(0);
    }

    @Test
    void aFaultThatMeetsTrafficInSomeSeedsDoesNot() throws Exception {
        assertThat(run("sometimesSelects").expectStatus(0).console()).doesNotContain("no effect");
    }

    @Test
    void aFaultOnLoopbackFailsAShortSweep() throws Exception {
        assertThat(run("staysOnItsNode").expectStatus(1).output())
                .contains("because it selects only traffic within one node");
    }
}
