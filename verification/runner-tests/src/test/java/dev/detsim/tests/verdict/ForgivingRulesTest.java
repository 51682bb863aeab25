package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Delays;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Each rule that lets a failing run pass has a correct program that needs it, and a broken one that it must not forgive. */
@Tag("slow")
class ForgivingRulesTest {
    @TempDir
    Path home;

    static class Processes {
        @Test
        void dumpsAndRethrows() throws Exception {
            try {
                assertTrue(Triggers.seed() != 0);
            } catch (AssertionError e) {
                Triggers.startProcess();
                throw e;
            }
        }

        @Test
        void dumpsAndFails() throws Exception {
            if (Triggers.seed() == 1) {
                Triggers.startProcess();
                fail("lost update");
            }
        }

        @Test
        void needsOneSometimes() throws Exception {
            if (Triggers.seed() == 1) {
                assertEquals(0, Triggers.startProcess());
            }
        }

        @Test
        void expectsAnException() {
            assertThrows(IllegalStateException.class, Processes::rejectWithStatus);
        }

        private static void rejectWithStatus() throws Exception {
            throw new IllegalStateException("status " + Triggers.startProcess());
        }
    }

    static class TwoTests {
        @Test
        void broken() {
            assertTrue(Triggers.seed() != 4);
        }

        @Test
        void correct() {
            assertTrue(Triggers.seed() < 1000);
        }
    }

    static class Simulations {
        @Simulation(seeds = 1, delays = Delays.NONE)
        void needsPunctualThreads() throws InterruptedException {
            var count = new AtomicInteger();
            var worker = Thread.ofPlatform().start(() -> IntStream.range(0, 20).forEach(_ -> count.incrementAndGet()));
            Thread.sleep(5);
            assertEquals(20, count.get());
            worker.join();
        }

        @Simulation(seeds = 1, delays = Delays.NONE)
        void racesWithoutDelays() throws InterruptedException {
            assertEquals(0, Triggers.preemptedWriter());
        }

        @Simulation(seeds = 2, enumerate = "schedules", races = "off")
        void skipsTheFirstSeed(Sim sim) {
            Assumptions.assumeTrue(sim.seed() > 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"dumpsAndRethrows, FAILED", "dumpsAndFails, FAILED", "needsOneSometimes, NOT_SIMULATED",
        "expectsAnException, NOT_SIMULATED"})
    void aRefusedCallFailsOnlyATestThatWasFailing(String test, Verdict truth) throws Exception {
        Build.of(home, Processes.class, test).with("all=true", "seeds=3").run().expect(test, truth);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureOfTheWholeClassFailsOnlyASelectionWithItsTest(boolean isCorpus) throws Exception {
        var corpus = "corpus=" + Files.createDirectory(home.resolve("corpus"));
        var found = Build.of(home, TwoTests.class).with("all=true", "seeds=5", corpus).run().expect("broken",
                Verdict.FAILED);
        var options = List.of("all=true", "seeds=2", isCorpus ? corpus : "prove=" + found.reportFile());
        var other = Build.of(home, TwoTests.class, "correct").with(options).run();
        assertThat(other.disagreements("correct", Verdict.PASSED)).isEmpty();
        assertThat(other.expectStatus(isCorpus ? 0 : 1).console()).doesNotContain("now pass");
        Build.of(home, TwoTests.class, "broken").with(options).run().expect("broken", Verdict.FAILED);
    }

    @Test
    void verifyingAPlainTestWithoutSimulatingItIsAnError() throws Exception {
        var found = Build.of(home, TwoTests.class).with("all=true", "seeds=5").run();
        assertThat(Build.of(home, TwoTests.class).with("prove=" + found.reportFile()).run().expectStatus(1).console())
                .contains("-Ddetsim.all=true");
    }

    /** The plan does not say that its test forbids delays, as none did in the first formats. */
    @ParameterizedTest
    @CsvSource({"needsPunctualThreads, none, PASSED", "needsPunctualThreads, random, FAILED",
        "racesWithoutDelays, none, FAILED"})
    void aVariantFailsOnlyUnderConditionsThatTheTestAllows(String test, String delays, Verdict truth) throws Exception {
        var corpus = Files.createDirectory(home.resolve("corpus"));
        Files.writeString(corpus.resolve("old.txt"), "seed 0\nfailure java.lang.Error\ndelays listed\nschedule calm\n");
        var result = Build.of(home, Simulations.class, test).with("corpus=" + corpus, "delays=" + delays).run()
                .expect(test, truth);
        assertThat(result.console()).contains(truth == Verdict.PASSED ? "passes all" : "fails in variant");
    }

    @Test
    void junitGetsAReportEntryForAnIncompleteCheck() {
        var events = EngineTestKit.engine("detsim")
                .selectors(selectMethod(Simulations.class, "skipsTheFirstSeed", Sim.class)).execute().testEvents();
        assertThat(events.reportingEntryPublished().list()).singleElement().asString().contains("incomplete check",
                "schedules: not run");
    }
}
