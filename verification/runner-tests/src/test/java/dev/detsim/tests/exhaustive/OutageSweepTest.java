package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.workload.UniqueIdWorkload;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Long outages as a user sees them: in the summary, in the report, and under timeouts. */
class OutageSweepTest {
    static class Programs {
        private static final Faults FAULTS = Faults.swarm().only(FaultKind.PARTITION, FaultKind.PAUSE);

        @Simulation(seeds = 10)
        void shortFaults(Sim sim) throws Exception {
            keepsASession(sim, FAULTS);
        }

        @Simulation(seeds = 30)
        void longFaults(Sim sim) throws Exception {
            keepsASession(sim, FAULTS.withLongOutages());
        }

        @Simulation(seeds = 12, timeLimit = "12s")
        void tightLimit(Sim sim) throws Exception {
            works(sim);
        }

        @Simulation(seeds = 12)
        @Timeout(12)
        void annotated(Sim sim) throws Exception {
            works(sim);
        }

        @Simulation(seeds = 12)
        @Timeout(value = 12, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
        void inAnotherThread(Sim sim) throws Exception {
            works(sim);
        }

        @Simulation(seeds = 12)
        void measured(Sim sim) throws Exception {
            Assertions.assertTimeout(Duration.ofSeconds(12), () -> works(sim));
        }

        @Simulation(seeds = 12)
        void preempted(Sim sim) throws Exception {
            Assertions.assertTimeoutPreemptively(Duration.ofSeconds(12), () -> works(sim));
        }

        @Simulation(seeds = 12)
        void usesTheWholeLimit(Sim sim) throws Exception {
            works(sim);
            Thread.sleep(585_000);
        }

        @Simulation(seeds = 12)
        void exceedsTheLimit(Sim sim) throws Exception {
            works(sim);
            Thread.sleep(1_000_000);
        }

        private static void works(Sim sim) throws Exception {
            sim.faults(FAULTS.only(FaultKind.PAUSE),
                    List.of(sim.node("idle").main(() -> Thread.sleep(Long.MAX_VALUE)).start()));
            var next = new AtomicLong();
            new UniqueIdWorkload(_ -> next::incrementAndGet).clients(1).run(sim);
        }

        private static void keepsASession(Sim sim, Faults faults) throws InterruptedException {
            Node server = sim.node("server").main(() -> {
                while (true) {
                    sim.network().mailbox().receive(String.class, Duration.ofSeconds(30));
                }
            }).start();
            Node client = sim.node("client").main(() -> {
                for (;; Thread.sleep(1000)) {
                    sim.network().mailbox().send("server", "alive");
                }
            }).start();
            sim.faults(faults, List.of(server, client));
            Thread.sleep(120_000);
        }
    }

    @Test
    void aPassStatesItsLongestOutageAndTheRemedy() {
        assertThat(Outcome.of(Programs.class, "shortFaults").passed())
                .contains("  longest outage: 2.400 s. For longer ones, call Faults.withLongOutages()\n");
    }

    @Tag("slow")
    @Test
    void theReportShowsHowLongTheOutageMustBe() {
        assertThat(Outcome.of(Programs.class, "longFaults", "explain", "1m").failed())
                .containsPattern("Minimal trigger: 1 fault.*\\R.* for (28|29|30)[.\\d]* s");
    }

    @ParameterizedTest
    @CsvSource({"tightLimit", "annotated", "inAnotherThread", "measured", "preempted"})
    void aWorkloadStaysWithinTheLimitsOfItsTest(String program) {
        assertThat(Outcome.of(Programs.class, program).passed())
                .containsPattern("longest outage: [012]\\..*raise the test's time limit and timeouts");
    }

    @Test
    void theRestOfTheTestKeepsItsTimeButStillHasALimit() {
        assertThat(Outcome.of(Programs.class, "usesTheWholeLimit").passed()).containsPattern("longest outage: \\d\\d");
        assertThat(Outcome.of(Programs.class, "exceedsTheLimit", "failures", "12").failed()).contains("12 failed",
                "time limit");
    }
}
