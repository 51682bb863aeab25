package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.runner.plan.Surroundings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** What a user gets between a failing seed and its fix, as far as it needs no other JVM. */
class FailureLoopTest {
    @TempDir
    Path home;

    @AfterEach
    void restore() {
        Surroundings.takeJvmsFrom(Optional.empty());
        System.clearProperty("shop.mode");
    }

    private Build simulation(String method) {
        return Build.of(home, ExplainedSamples.Simulations.class, method);
    }

    @ParameterizedTest
    @ValueSource(strings = {"twoCallers", "twoComparisons"})
    void twoBugsInOneCheckAreTwoFailures(String test) throws Exception {
        var console = simulation(test).with("failures=all").run().expect(test, FAILED).console();

        assertThat(console).contains("  2 seeds, from seed 1: ", "  2 seeds, from seed 2: ")
                .containsOnlyOnce("another failure:");
    }

    @Test
    void eachNewFailureGetsItsLinesAndItsCommandBeforeTheSweepEnds() throws Exception {
        var console = simulation("twoCallers").with("failures=all").run().console();
        var duringSweep = console.substring(0, console.indexOf(": ran 6 of 6 seeds"));

        assertThat(duringSweep)
                .containsSubsequence("seed 1 failed: ", "  at ", "\nreproduce: ", "detsim.seed=1", "seed 2 failed: ",
                        "\nreproduce: ", "detsim.seed=2", "seed 4 failed: ")
                .doesNotContain("detsim.seed=4");
    }

    @Test
    void underABudgetAFirstSeedDoesNotWaitForItsTurn() throws Exception {
        var console = Build.of(home, ExplainedSamples.Simulations.class, "passes", "ownKill").with("budget=1m").run()
                .console();

        assertThat(console).containsOnlyOnce("ownKill: seed 0 failed: ").containsSubsequence("ownKill: seed 0 failed: ",
                "reproduce: ", "passes: ran ", "ownKill: replaying");
    }

    @Test
    void theCommandCarriesThePropertiesAndTheReplayNamesThoseThatDiffer() throws Exception {
        System.setProperty("shop.mode", "wholesale");
        String command = simulation("twoCallers").run().failures("twoCallers").getFirst().text("command");
        var replay = simulation("twoCallers").with("seed=0",
                command.replaceFirst(".*-Ddetsim.(fingerprint=[^\" ]*).*", "$1"));
        assertThat(replay.run().console()).doesNotContain("may diverge", "could see");

        System.setProperty("shop.mode", "retail");
        assertThat(command + replay.run().console()).contains("the system property shop.mode has another value")
                .doesNotContain("wholesale", "retail");
        assertThat(simulation("twoCallers").with("seed=0").run().console())
                .containsPattern("could see these system properties: .*shop.mode");
    }

    @ParameterizedTest
    @CsvSource({"notice, PASSED", "fail, FAILED"})
    void anErrorInTheRaceDetectorShowsItsStackTrace(String races, Verdict verdict) throws Exception {
        Surroundings.takeJvmsFrom(Optional.of((_, _) -> new ScriptedJvm((_, _) -> {
            throw new ArithmeticException("a bug in detsim");
        })));
        var result = simulation("passes").with("races=" + races).run().expect("passes", verdict);

        assertThat(result.console()).contains("ArithmeticException: a bug in detsim\n\tat ")
                .doesNotContain("did not run");
        assertThat(result.check("passes", "races").text("status")).isEqualTo("ended with an error");
    }

    @Test
    void aPlainClassStopsWhenTheTestRunIsCanceled() {
        var token = CancellationToken.create();
        var summary = new SummaryGeneratingListener();
        var canceling = new TestExecutionListener() {
            @Override
            public void executionStarted(TestIdentifier test) {
                test.getSource().ifPresent(_ -> token.cancel());
            }
        };
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(ExplainedSamples.PlainPass.class))
                .configurationParameters(Map.of("detsim.all", "true", "detsim.seeds", "50", "detsim.races", "off"))
                .forExecution().cancellationToken(token).listeners(canceling, summary).build());

        assertThat(summary.getSummary().getTestsSucceededCount()).isZero();
        assertThat(summary.getSummary().getTotalFailureCount()).isZero();
    }

    @Test
    void aPartlySimulatedClassHasOneRowOfSeeds() throws Exception {
        var result = Build.of(home, Partly.class).with("all=true", "seeds=2", "budget=1m").run();

        assertThat(result.section("Seeds within")).containsExactly(Partly.class.getName() + "  2 of 2 seeds  complete");
    }

    static class Partly {
        @Test
        void startsAProcess() throws Exception {
            assertThat(Triggers.startProcess()).isZero();
        }

        @Test
        void first() {
            assertThat(Triggers.seed()).isNotNegative();
        }

        @Test
        void second() {
            assertThat(Triggers.seed()).isNotNegative();
        }
    }
}
