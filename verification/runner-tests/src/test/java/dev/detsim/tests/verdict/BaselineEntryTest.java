package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.ABORTED;
import static dev.detsim.tests.verdict.Verdict.FAILED;
import static dev.detsim.tests.verdict.Verdict.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A printed baseline entry excuses one failure, and no other. */
class BaselineEntryTest {
    @TempDir
    Path home;

    private static final String SAMPLES = SimulationSamples.class.getName();
    private static final String SHOP = """
            class Shop {
                %s
                @Simulation(seeds = 3)
                void direct(Sim sim) {
                    %s
                    assertTrue(sim.seed() != 1);
                    assertTrue(sim.seed() != 2 || !Triggers.isEdited());
                }

                @Simulation(seeds = 3)
                void inLambda(Sim sim) {
                    Runnable check = () -> {
                        assertTrue(sim.seed() != 1);
                        assertTrue(sim.seed() != 2 || !Triggers.isEdited());
                    };
                    check.run();
                }
            }
            """;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"twoAssertions", "twoIdenticalAssertions", "twoCallsOfOneCheck", "twoMessages", "twoCauses",
        "twoWrappedCauses", "twoDeadlocks"})
    void eachFailureOfAMethodNeedsItsOwnEntry(String test) throws Exception {
        var build = simulation(test);
        var entries = new ArrayList<>(build.with("seeds=2").withBaseline(List.of()).run().newEntries());
        build.with("seeds=2").withBaseline(entries).run().expect(test, PASSED);
        entries.addAll(build.withBaseline(entries).run().expect(test, FAILED).newEntries());
        assertThat(entries).hasSize(2).doesNotHaveDuplicates();
        assertThat(build.withBaseline(entries).run().expect(test, PASSED).output()).doesNotContain("covers");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(classes = {PlainSamples.NewAssertion.class, PlainSamples.NewRow.class,
        PlainSamples.NewSimulatedRow.class, PlainSamples.NewDynamicTest.class, PlainSamples.NewDeadlock.class,
        PlainSamples.NewAfterEach.class, PlainSamples.NewAfterSimulation.class, PlainSamples.NewAfterAll.class,
        PlainSamples.NewLeak.class, PlainSamples.NewUncaughtException.class})
    void entryDoesNotHideALaterRegression(Class<?> sample) throws Exception {
        var build = plain(sample).with("strict=true").acceptingFailures();
        build.run().expectStatus(0);
        var result = build.runEdited().expectStatus(1);
        assertThat(result.section(BuildResult.FAILURES)).isNotEmpty();
        assertThat(result.report().array("failed")).isNotEmpty();
    }

    @Test
    void entryExcusesItsAssertionWithOtherValues() throws Exception {
        String test = "oneAssertionWithManyValues";
        simulation(test).with("seeds=2").acceptingFailures().with("seeds=20").run().expect(test, PASSED);
    }

    @Test
    void onlyKnownFailuresAbortTheTest() throws Exception {
        simulation("alwaysFails").acceptingFailures().run().expect("alwaysFails", ABORTED);
        plain(PlainSamples.KnownFailure.class).acceptingFailures().run().expect("known", ABORTED);
    }

    @Test
    void replayIgnoresTheBaseline() throws Exception {
        simulation("failsInOneSeed").acceptingFailures().with("seed=1").run().expect("failsInOneSeed", FAILED);
    }

    @Test
    @Tag("slow")
    void entrySurvivesEditsElsewhereInTheFile() throws Exception {
        var build = Build.of(home, List.of("sample.Shop"));
        var entries =
                build.withBaseline(List.of()).runInChildJvm(Build.compile(home, SHOP.formatted("", ""))).newEntries();
        var options = new ArrayList<>(Build.compile(home, SHOP.formatted("""
                Runnable added(int stock) {
                    assertTrue(stock > 0, "a new constant");
                    return () -> assertTrue(stock < 100_000);
                }
                """, "// A new comment.\n")));
        build.withBaseline(entries).runInChildJvm(options).expect("direct", PASSED).expect("inLambda", PASSED);
        options.add("-D" + Triggers.EDITED + "=true");
        build.withBaseline(entries).runInChildJvm(options).expect("direct", FAILED).expect("inLambda", FAILED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " in {test}", " in {test}: expected: <0> but was: <-1>"})
    void oldEntryWarnsIfItCoversSeveralFailures(String detail) throws Exception {
        String test = SAMPLES + ".twoAssertions";
        var build = simulation("twoAssertions").withBaseline(
                List.of(test + " :: org.opentest4j.AssertionFailedError" + detail.replace("{test}", test)));
        assertThat(build.with("seeds=2").run().expect(test, PASSED).output()).doesNotContain("covers");
        assertThat(build.run().expect(test, PASSED).output()).contains("covers");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Gone.test", "dev.detsim.tests.verdict.SimulationSamples.gone"})
    void entryOfADeletedTestIsReportedWithItsFile(String test) throws Exception {
        Path file = Files.writeString(home.resolve("known.txt"), test + " :: java.lang.AssertionError\n");
        assertThat(simulation("passes").with("baseline=" + file).run().output()).contains("known.txt")
                .containsIgnoringCase("gone");
    }

    @Test
    @Tag("slow")
    void hugeFileIsReportedByName() throws Exception {
        try (var out = Files.newBufferedWriter(home.resolve("known.txt"))) {
            for (int i = 0; i < 1_400_000; i++) {
                out.write("a.T.m" + i + " :: java.lang.AssertionError in a.T.m: the stock is not what it was\n");
            }
        }
        assertBaselineIsReported();
    }

    /** A parser that needs quadratic time does not finish this line. */
    @Test
    @Tag("slow")
    void hugeLineIsReportedWithItsFile() throws Exception {
        Files.writeString(home.resolve("known.txt"), "a.T.m" + " ".repeat(3_000_000) + "x\n");
        assertBaselineIsReported();
    }

    private void assertBaselineIsReported() throws Exception {
        var result = simulation("passes").with("baseline=" + home.resolve("known.txt"))
                .runInChildJvm(List.of("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"));
        assertThat(result.output().length()).isLessThan(100_000);
        assertThat(result.output()).contains("known.txt");
    }

    private Build simulation(String method) {
        return Build.of(home, SimulationSamples.class, method);
    }

    private Build plain(Class<?> type, String... methods) {
        return Build.of(home, type, methods).with("all=true", "seeds=3");
    }
}
