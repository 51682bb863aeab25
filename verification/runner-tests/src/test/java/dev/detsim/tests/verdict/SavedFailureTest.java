package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a search has found a bug, the corpus and {@code detsim.prove} fail until the bug is fixed. */
@SharesJvms
class SavedFailureTest {
    @TempDir
    Path home;

    static Stream<Object[]> searches() {
        return Stream
                .of("failsInOneSeed off", "staleLock faults", "lostPages disk-states", "preemptedWriter schedules:1h")
                .map(row -> row.split(" "));
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("searches")
    void proveFailsUntilTheFixWithoutTheSearchOption(String test, String search) throws Exception {
        var before = simulation(test).with("enumerate=" + search).run().expectStatus(1);
        var prove = simulation(test).with("prove=" + before.reportFile());
        assertThat(prove.run().expect(test, FAILED).console()).doesNotContain("now pass");
        prove.runEdited().expect(test, PASSED);
    }

    @Test
    void proveRepeatsTheSearchThatFoundTheBug() throws Exception {
        var before = simulation("movedBug").with("enumerate=faults").run().expectStatus(1);
        simulation("movedBug").with("prove=" + before.reportFile()).runEdited().expect("movedBug", FAILED);
    }

    @Tag("slow")
    @Test
    void proveRunsAsManySeedsAsWereRequestedBeforeASearchFailed() throws Exception {
        var build = simulation("staleLock").with("enumerate=faults");
        var before = build.with("seeds=40").run().expectStatus(1);
        var after = build.with("prove=" + before.reportFile()).runEdited().expect("staleLock", PASSED);
        assertThat(after.check("staleLock", "seeds").text("runs")).asInt().isGreaterThanOrEqualTo(40);
    }

    @Test
    @Tag("slow")
    void proveFailsWhileADataRaceRemains() throws Exception {
        var build = simulation("dataRace").with("races=fail");
        var after = build.with("prove=" + build.run().expectStatus(1).reportFile()).run();
        assertThat(after.expect("dataRace", FAILED).console()).contains("unguarded");
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("searches")
    void savedPlanFailsANormalBuildUntilTheFix(String test, String search) throws Exception {
        var build = simulation(test).with(corpus());
        build.with("enumerate=" + search).run().expectStatus(1);
        build.with("seeds=1").run().expect(test, FAILED);
        build.with("seeds=1").runEdited().expect(test, PASSED);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("searches")
    void baselineExcusesASearchAndItsSavedPlan(String test, String search) throws Exception {
        var build = simulation(test).with(corpus(), "enumerate=" + search).acceptingFailures();
        assertThat(build.run().expect(test, PASSED).section(BuildResult.KNOWN)).hasSize(1);
        var onlyThePlan = build.with("enumerate=off", "seeds=1").run();
        assertThat(onlyThePlan.expect(test, PASSED).section(BuildResult.KNOWN)).hasSize(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void planOfOneMethodGuardsTheWholeClass(boolean perMethod) throws Exception {
        plain(PlainSamples.TwoMethods.class, "rare").with(corpus(), "seeds=6").run().expectStatus(1);
        var wholeClass = plain(PlainSamples.TwoMethods.class).with(corpus(), "perMethod=" + perMethod);
        assertThat(wholeClass.run().expect("rare", FAILED).junitStatuses("other")).doesNotContain("FAILED");
        wholeClass.runEdited().expect("rare", PASSED);
    }

    @Test
    void planOfOneMethodDoesNotFailAnotherMethod() throws Exception {
        plain(PlainSamples.TwoMethods.class, "rare").with(corpus(), "seeds=6").run().expectStatus(1);
        plain(PlainSamples.TwoMethods.class, "other").with(corpus()).run().expect("other", PASSED);
    }

    @Test
    @Tag("slow")
    void variantThatFailsWithAnotherMessageFailsTheTest() throws Exception {
        var build = simulation("reworded");
        build.with(corpus(), "explain=5m").run().expectStatus(1);
        build.with("seeds=1").runEdited().expect("reworded", PASSED);
        build.with(corpus(), "seeds=1").runEdited().expect("reworded", FAILED);
    }

    private String corpus() throws IOException {
        return "corpus=" + Files.createDirectories(home.resolve("corpus"));
    }

    private Build simulation(String method) {
        return Build.of(home, SimulationSamples.class, method);
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3");
    }
}
