package dev.detsim.tests.engines;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The same samples give the same results with and without simulation, whatever their engine. */
class EngineParityTest {
    @AfterEach
    void forgetLeaks() {
        Samples.forgetLeaks();
    }

    @ParameterizedTest
    @ValueSource(strings = {"JupiterSamples.Features", "SuiteSamples.OldFeatures", "TestNgSamples.Features",
        "SuiteSamples.Properties",
        "SpockFeatures", "SpockFeatures#passes#is_odd", "KotestFeatures", "ScalaFeatures", "features.feature",
        "SuiteSamples.CucumberFeatures", "SuiteSamples.Features", "SuiteSamples.Nested"})
    void featuresHaveTheSameEvents(String samples) {
        var plain = Run.plain(samples);
        var simulated = Run.simulated(samples, Map.of());

        assertThat(simulated.events()).containsExactlyInAnyOrderElementsOf(plain.events());
        assertThat(simulated.failures()).isNotEmpty().allMatch(failure -> failure.contains("seed 0"));
        assertThat(plain.ranPlainly()).isTrue();
        assertThat(simulated.ranPlainly()).isFalse();
    }

    /** Only the tests that start a process, that are not selected, or that are simulations are left to the engine. */
    @ParameterizedTest
    @ValueSource(strings = {"JupiterSamples.WithProcess JupiterSamples.Features",
        "TestNgSamples.WithProcess TestNgSamples.Features",
        "SpockProcess SpockFeatures", "KotestProcess KotestFeatures", "ScalaProcess ScalaFeatures",
        "SuiteSamples.PartlyProcess",
        "SuiteSamples.WithSimulation", "TestNgSamples.FailingSetUp", "SuiteSamples.FailingSetUp", "SuiteSamples.Empty",
        "JupiterSamples.WithProcess JupiterSamples.Features JupiterSamples.OtherProcess",
        "TestNgSamples.DeclaresListener TestNgSamples.NeedsListener", "SuiteSamples.BigLeak",
        "SuiteSamples.CucumberLeak"})
    void fallbacksAndSuiteLevelCodeHaveTheSameEvents(String samples) {
        var plain = Run.plain(samples);
        var simulated = Run.simulated(samples, Map.of());

        assertThat(simulated.events()).containsExactlyInAnyOrderElementsOf(plain.events());
        assertThat(simulated.failures()).isNotEmpty();
        assertThat(simulated.ranPlainly()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"KotestFeatures KotestLeak", "SpockFeatures SpockLeak", "SuiteSamples.Features"})
    void anExcludedClassRunsPlainly(String samples) {
        var simulated =
                Run.simulated(samples, Map.of("detsim.all", "-KotestFeatures,-SpockFeatures,-JupiterSamples$Features"));

        assertThat(simulated.events()).containsExactlyInAnyOrderElementsOf(Run.plain(samples).events());
        assertThat(simulated.ranPlainly()).isTrue();
    }

    /** One class breaks the engine's teardown, or two classes do so only together. */
    @ParameterizedTest
    @ValueSource(strings = {"JupiterSamples.BigLeak", "JupiterSamples.Leak JupiterSamples.OtherLeak",
        "JupiterSamples.PartlyProcess",
        "TestNgSamples.BigLeak", "TestNgSamples.Leak TestNgSamples.OtherLeak", "SpockBigLeak",
        "SpockLeak SpockOtherLeak",
        "KotestBigLeak", "KotestLeak KotestOtherLeak", "leak.feature"})
    void aFailingTeardownFailsBothRuns(String samples) {
        assertThat(Run.simulated(samples, Map.of()).failures()).singleElement().asString().contains(Samples.LEAKED);
        assertThat(Run.plain(samples).failures()).singleElement().asString().contains(Samples.LEAKED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"JupiterSamples.Leak JupiterSamples.Simulated JupiterSamples.Features#passes",
        "TestNgSamples.Leak TestNgSamples.DeclaresListener",
        "SpockLeak SpockFeatures#passes", "KotestLeak KotestQuiet"})
    void aPassingTeardownPassesBothRuns(String samples) {
        var simulated = Run.simulated(samples, Map.of());

        assertThat(simulated.failures()).isEmpty();
        assertThat(simulated.events()).containsExactlyInAnyOrderElementsOf(Run.plain(samples).events());
    }

    /** The second run saves the plan of the failing seed, and the third has that plan in its corpus. */
    @ParameterizedTest
    @ValueSource(strings = {"SpockSeat", "KotestSeat", "ScalaSeat", "SuiteSamples.CucumberSeat", "seat.feature",
        "SuiteSamples.Seat",
        "SuiteSamples.SeatProperty", "TestNgSamples.Seat TestNgSamples.DeclaresListener"})
    void aRaceIsFoundAndItsPlanFailsAgain(String samples, @TempDir Path corpus) throws IOException {
        var found = Run.simulated(samples, Map.of("detsim.seeds", "40")).failures();
        assertThat(found).singleElement().asString().contains("sold twice");
        var seed = Pattern.compile("seed (\\d+) failed").matcher(found.getFirst()).results().findFirst().orElseThrow()
                .group(1);

        var plan = corpus.resolve("seat.txt");
        assertThat(Run
                .simulated(samples, Map.of("detsim.seeds", "", "detsim.seed", seed, "detsim.planTo", plan.toString()))
                .failures())
                .singleElement().asString().contains("sold twice");
        assertThat(Files.readString(plan)).contains("seed " + seed);
        assertThat(Run.simulated(samples, Map.of("detsim.corpus", corpus.toString())).failures()).singleElement()
                .asString()
                .contains("sold twice", "seat.txt");
    }

    @Test
    void aHangingFeatureDoesNotHideTheFeaturesAfterIt() {
        var run = Run.simulated("SpockHang", Map.of());

        assertThat(run.failures()).hasSize(2).anyMatch(failure -> failure.contains("deadlock"))
                .anyMatch(failure -> failure.contains("after the hang"));
    }
}
