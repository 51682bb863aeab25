package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.NOT_SIMULATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A fallback to a run without simulation is no failure, and erases none. */
class FallbackVerdictTest {
    @TempDir
    Path home;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {PlainSamples.FailsBeforeTheNextMethodFallsBack.class,
        PlainSamples.FailsBeforeALaterSeedFallsBack.class, PlainSamples.FailsBeforeItsTeardownFallsBack.class,
        PlainSamples.DumpsOnFailure.class})
    void failureInASimulationSurvivesTheFallback(Class<?> sample) throws Exception {
        plain(sample).with("perMethod=true").run().expect("counts", FAILED);
        plain(sample).run().expect("counts", FAILED);
    }

    @Test
    @Tag("slow")
    void fallbackOfOneMethodLeavesTheOthersInTheOrderSearch() throws Exception {
        Build.of(home, PlainSamples.DependsOnOrder.class).with("hunt=1ms").run().expect("test", FAILED);
    }

    @Test
    void refusalAloneIsNoFailure() throws Exception {
        plain(PlainSamples.OnlyFallsBack.class).run().expect("usesATool", NOT_SIMULATED);
    }

    @Test
    void failureWithoutSimulationFailsTheBuild() throws Exception {
        var result = plain(PlainSamples.OnlyFallsBack.class).runEdited().expectStatus(1);
        assertThat(result.junitStatuses("usesATool")).containsExactly("FAILED");
    }

    @Test
    void assumptionInTheSetUpSkipsTheClassAfterItsTeardown() throws Exception {
        var result = plain(PlainSamples.SetUpEndsAfterFallback.class).run().expectStatus(0);
        assertThat(result.junit()).isNotEmpty().allMatch(line -> line.endsWith("ABORTED"));
        assertThat(result.console()).contains("the tool is missing", "cleaned up");
    }

    @Test
    void failureInTheSetUpIsReportedAfterTheTeardown() throws Exception {
        var result = plain(PlainSamples.SetUpEndsAfterFallback.class).runEdited().expectStatus(1);
        assertThat(result.console()).contains("the tool is broken", "cleaned up")
                .doesNotContain("NullPointerException");
    }

    @Test
    void testThatCrashesItsEngineIsNotReportedAsPassed() {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request()
                .selectors(selectClass(PlainSamples.CrashesTheEngine.class))
                .configurationParameter("detsim.all", "-" + PlainSamples.CrashesTheEngine.class.getName()).build();
        assertThatThrownBy(() -> LauncherFactory.create().execute(request, listener)).hasMessage("on purpose");
        assertThat(listener.getSummary().getTestsSucceededCount()).isZero();
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3");
    }
}
