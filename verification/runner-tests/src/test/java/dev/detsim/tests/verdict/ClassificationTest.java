package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A classification claims only what an experiment has shown. */
@Tag("slow")
@SharesJvms
class ClassificationTest {
    @TempDir
    Path home;

    private static final String LIMIT = "fails only in a simulation";

    @ParameterizedTest
    @ValueSource(classes = {PlainSamples.SetUpFailsOnAPlainJvm.class, PlainSamples.SkippedOnAPlainJvm.class})
    void plainRunThatNeverReachesTheTestShowsNothing(Class<?> sample) throws Exception {
        assertClassified(plain(sample), "known", "not classified");
    }

    @Test
    void passOnlyOnAPlainJvmStillFails() throws Exception {
        assertClassified(plain(PlainSamples.KnownFailure.class), "known", LIMIT);
    }

    @Test
    void passInSomeSeedRulesOutThatClass() throws Exception {
        var result = plain(PlainSamples.BackgroundStart.class).with("seeds=40", "explain=5m").run().expect("isReady",
                FAILED);
        assertThat(result.section(BuildResult.FAILURES)).singleElement().asString().contains(" of 40 seeds")
                .doesNotContain("40 of 40", LIMIT);
    }

    @Test
    void enumeratedFaultIsClassifiedAsAFault() throws Exception {
        assertClassified(simulation("staleLock").with("enumerate=faults"), "staleLock", "needs an injected fault");
    }

    private static void assertClassified(Build build, String test, String expected) throws Exception {
        var result = build.with("explain=5m").run().expect(test, FAILED);
        String classification = result.failures(test).getFirst().text("classification");
        assertThat(result.section(BuildResult.FAILURES)).singleElement().asString().contains(expected, classification);
        assertThat(classification).contains(expected);
    }

    private Build simulation(String method) {
        return Build.of(home, SimulationSamples.class, method);
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3");
    }
}
