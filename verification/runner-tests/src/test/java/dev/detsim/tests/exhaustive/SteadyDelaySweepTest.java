package dev.detsim.tests.exhaustive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Mailbox;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Steady delays as a user sees them: in the summary, in the report and in a saved plan. */
@Tag("slow")
class SteadyDelaySweepTest {
    static class Programs {
        private static final long LEASE_MILLIS = 1500;
        private static final long SAFETY_MILLIS = 550;

        @Simulation(seeds = 100)
        void countsFromTheRequest(Sim sim) throws Exception {
            renews(sim, Faults.swarm(), false);
        }

        @Simulation(seeds = 300)
        void countsFromTheReply(Sim sim) throws Exception {
            renews(sim, Faults.swarm().only(FaultKind.SLOW_LINK, FaultKind.PARTITION_ONE_WAY), true);
        }

        private static void renews(Sim sim, Faults faults, boolean hasBug) throws InterruptedException {
            var grantedUntil = new AtomicLong();
            var heldUntil = new AtomicLong();
            Node grantor = sim.node("grantor").main(() -> {
                Mailbox mailbox = sim.network().mailbox();
                while (true) {
                    var request = mailbox.receive(String.class);
                    grantedUntil.set(sim.now().toMillis() + LEASE_MILLIS);
                    mailbox.answer(request, true);
                }
            }).start();
            Node holder = sim.node("holder").main(() -> {
                for (;; Thread.sleep(100)) {
                    long start = sim.now().toMillis();
                    if (asks(sim.network().mailbox())) {
                        heldUntil.set((hasBug ? sim.now().toMillis() : start) + LEASE_MILLIS - SAFETY_MILLIS);
                    }
                }
            }).start();
            sim.faults(faults, List.of(holder, grantor));
            while (sim.now().toSeconds() < 10) {
                Thread.sleep(20);
                long now = sim.now().toMillis();
                assertThat(now < heldUntil.get() && now > grantedUntil.get()).as("holds an expired lease").isFalse();
            }
        }

        private static boolean asks(Mailbox mailbox) throws InterruptedException {
            try {
                return mailbox.ask("grantor", "renew", Boolean.class, Duration.ofMillis(700));
            } catch (TimeoutException noAnswer) {
                return false;
            }
        }
    }

    /** The messages of a mailbox have no size, so a bandwidth limit cannot affect them. */
    @Test
    void aCorrectProgramOverMailboxesPassesAndStatesItsLongestDelay() {
        assertThat(Outcome.of(Programs.class, "countsFromTheRequest").passed())
                .containsPattern("\n  longest steady delay: 1[.\\d]* s\\. Timeouts of the program: 700 ms\n")
                .containsPattern("these faults had no effect.*\\[bandwidth], injected ([5-9]\\d|\\d{3}) times");
    }

    @Test
    void aFailureShrinksToItsTwoFaultsAndItsPlanFailsAgain(@TempDir Path directory) throws Exception {
        Path plan = directory.resolve("lease.plan");

        assertThat(
                Outcome.of(Programs.class, "countsFromTheReply", "explain", "1m", "planTo", plan.toString()).failed())
                .containsPattern("""
                        Minimal trigger: 2 faults.*
                          at .*: packets (to holder|from grantor) are delayed by [56]\\d\\d ms for .*
                            the delay stays under the program's timeout of 700 ms
                          at .*: one-way network partition drops packets from \\[holder]""");
        assertThat(Files.readAllLines(plan)).filteredOn(line -> line.startsWith("fault ")).hasSize(2);
        assertThat(Outcome.of(Programs.class, "countsFromTheReply", "plan", plan.toString()).failed())
                .contains("holds an expired lease");
    }

    /** Seed 0 passes, so only the kept plan can fail the second sweep. */
    @Test
    void aKeptFailureFailsALaterSweep(@TempDir Path corpus) throws Exception {
        String keep = Outcome.of(Programs.class, "countsFromTheReply", "explain", "1m").failed().lines()
                .filter(line -> line.startsWith("Keep as a regression test: ")).findFirst().orElseThrow();
        Outcome.of(Programs.class, "countsFromTheReply", "seeds", "1", "corpus", corpus.toString()).passed();

        Files.copy(Path.of(keep.replaceFirst(".* cp (\\S+) .*", "$1")), corpus.resolve("lease.txt"));

        assertThat(Outcome.of(Programs.class, "countsFromTheReply", "seeds", "1", "corpus", corpus.toString()).failed())
                .contains("holds an expired lease", "lease.txt");
    }
}
