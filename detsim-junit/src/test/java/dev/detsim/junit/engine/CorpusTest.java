package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Leftover;
import dev.detsim.RunResult;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.TestAbortedException;

/** The plans that a team keeps. The test here fails from seed 7 on. */
class CorpusTest {
    private static final String TEST = "dev.detsim.tests.junit.Samples$Outcomes.failsFromSevenOn";
    private final Bench bench = new Bench();

    @TempDir
    private Path parent;
    private Path corpus;

    @BeforeEach
    void nameTheCorpus() {
        corpus = parent.resolve("corpus");
        bench.parameters.put("detsim.corpus", corpus.toString());
    }

    private Optional<String> run() {
        return bench.run(selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim")).testEvents()
                .finished().map(event -> event.getRequiredPayload(TestExecutionResult.class)).findFirst().orElseThrow()
                .getThrowable().map(Throwable::toString);
    }

    private Path keep(String name, String plan) throws IOException {
        Files.createDirectories(corpus);
        return Files.writeString(corpus.resolve(name), plan);
    }

    @Test
    void aFailureIsKeptAndRunFirstFromThenOn() throws IOException {
        assertThat(run()).get().asString().startsWith("seed 7 failed");
        var kept = corpus.resolve("dev.detsim.tests.junit.Samples.Outcomes.failsFromSevenOn-7.txt");
        assertThat(bench.err()).contains("saved the plan of this failure to " + kept + ". Commit the file");
        assertThat(kept).content().startsWith("# org.opentest4j.AssertionFailedError: seed below seven").contains(
                "\nseed 7\n",
                "\ntest " + TEST + "\nfailure org.opentest4j.AssertionFailedError in " + TEST + ": seed below seven");
        bench.worlds.runs.clear();
        assertThat(run()).get().asString().startsWith("seed 7 failed").contains("-Ddetsim.plan=" + kept);
        assertThat(bench.seeds()).containsOnly(7L);
        assertThat(corpus.toFile().list()).containsExactly(kept.getFileName().toString());
    }

    /** On real worlds: the plan has all that decides about the run. */
    @Tag("slow")
    @Test
    void theKeptPlanIsTheSameRun() {
        var engine = new RealEngine();
        engine.knobs.putAll(Map.of("detsim.corpus", corpus.toString(), "detsim.explain", "0"));
        for (var report : List.of("-Ddetsim.seed=7", "-Ddetsim.plan=" + corpus)) {
            assertThat(engine.run(Samples.Outcomes.class, "failsFromSevenOn")).get().asString().contains(report);
        }
        assertThat(engine.err()).contains("ran 1 plan from the corpus, 1 failed").doesNotContain("diverged");
    }

    @Test
    void plansThatPassAreFollowedByTheSeeds() throws IOException {
        var plan = keep("mended.txt", "seed 3\ntest " + TEST + "\n");
        keep("of-another-test.txt", "seed 4\ntest com.example.OrdersTest.pays\n");
        keep("README.md", "what this is");
        bench.parameters.put("detsim.seeds", "2");
        assertThat(run()).isEmpty();
        assertThat(bench.seeds()).containsExactly(3L, 0L, 1L);
        assertThat(bench.err()).contains("failsFromSevenOn: ran 1 plan from the corpus, 0 failed\n");
        assertThat(plan)
                .hasContent("# passing since " + LocalDate.now(ZoneOffset.UTC) + "\nseed 3\ntest " + TEST + "\n");
    }

    @Test
    void aPlanThatHasPassedForLongSaysSo() throws IOException {
        var old = keep("old.txt", "# passes since 2020-02-29\nseed 3\n");
        bench.parameters.put("detsim.seeds", "2");
        assertThat(run()).isEmpty();
        assertThat(bench.err())
                .contains("\ndetsim: warning: the plan " + old
                        + " has passed since 2020-02-29; delete it if you no longer need it\n");
        assertThat(old).content().startsWith("# passes since 2020-02-29\n");
    }

    @Test
    void aPlanThatFailsAgainNoLongerPassesSinceADate() throws IOException {
        var plan = keep("back.txt", "# passes since 2020-02-29\nseed 8\n");
        assertThat(run()).get().asString().startsWith("seed 8 failed");
        assertThat(plan).hasContent("seed 8\n");
    }

    @Test
    void aPlanWhosePlaceIsGoneSaysSoAndFailsNothing() throws IOException {
        var plan = keep("gone.txt", "seed 5\n");
        bench.parameters.put("detsim.seeds", "2");
        bench.runner = (options, body) -> options.seed() == 5
                ? bench.worlds.run(options, body).failedBy(new MissedPlace("it never came to that"))
                : bench.worlds.run(options, body);
        assertThat(run()).isEmpty();
        assertThat(bench.err())
                .contains("detsim: warning: the plan " + plan + " is inconclusive: it never came to that\n");
    }

    private void changeSeedFive(UnaryOperator<RunResult> change) {
        bench.parameters.put("detsim.seeds", "2");
        bench.runner = (options, body) -> options.seed() == 5 ? change.apply(bench.worlds.run(options, body))
                : bench.worlds.run(options, body);
    }

    @Test
    void anAbortedPlanHidesNoFailingOneAndDoesNotPass() throws IOException {
        var aborted = keep("a.txt", "# passes since 2020-02-29\nseed 5\n");
        keep("b.txt", "seed 8\n");
        changeSeedFive(run -> run.failedBy(new TestAbortedException("no quorum")));
        assertThat(run()).get().asString().startsWith("seed 8 failed");
        assertThat(bench.err()).contains("ran 2 plans from the corpus, 1 failed",
                aborted + " is inconclusive: an assumption failed: no quorum");
        assertThat(aborted).hasContent("seed 5\n");
    }

    @Test
    void aPlanThatFailsOnlyOnceFailsTheTest() throws IOException {
        var plan = keep("once.txt", "seed 5\n");
        var first = new AtomicBoolean(true);
        changeSeedFive(run -> first.getAndSet(false) ? run.failedBy(new AssertionError("once")) : run);
        assertThat(run()).get().asString().contains("[" + plan + "] failed, but not when it was replayed", "once");
    }

    @Test
    void aPlanThatLeavesAThreadBehindFails() throws IOException {
        var plan = keep("thread.txt", "seed 5\n");
        changeSeedFive(run -> new RunResult(run.seed(), run.failure(), run.steps(), run.nanos(), run.hash(),
                run.recording(), run.counters(), List.of(new Leftover("n1/worker", "running")), run.tests()));
        assertThat(run()).get().asString().contains("left a thread that could not be stopped");
        assertThat(plan).hasContent("seed 5\n");
    }

    @Test
    void aPlanWhoseFaultOrOperationDoesNotHappenDoesNotPass() throws IOException {
        var fault = keep("fault.txt", "seed 3\nfaults listed\nfault kill server at 500s for 1s\n");
        var operation = keep("operation.txt", "seed 3\noperations listed\noperation order-2\n");
        var engine = new RealEngine();
        engine.knobs.putAll(Map.of("detsim.corpus", corpus.toString(), "detsim.seeds", "1"));
        assertThat(engine.run(Samples.Outcomes.class, "failsFromSevenOn")).isEmpty();
        assertThat(engine.err())
                .contains(fault + " is inconclusive: the run ended without [fault kill server");
        assertThat(fault).content().startsWith("seed 3");
        assertThat(engine.err()).contains(operation + " is inconclusive: the run ended without [operation");
    }

    /** The fake worlds give every variant the same run, so the runner decides which of them fails. */
    @Test
    void aFailingVariantIsReportedWithTheCommandOfItsPlan() throws IOException {
        var plan =
                keep("drifted.txt", "# passing since 2020-02-29\nseed 3\nfailure java.lang.AssertionError: lost 1\n");
        bench.runner = (options, body) -> options.plan().threads().variant() == 5
                ? bench.worlds.run(options, body).failedBy(new AssertionError("lost 2"))
                : bench.worlds.run(options, body);
        assertThat(run()).get().asString().contains("lost 2", "-Ddetsim.plan=" + plan, "Replay: verified");
        assertThat(bench.err()).contains(plan + " fails again in variant 5");
        assertThat(plan).content().startsWith("seed 3");
    }

    @Tag("slow")
    @Test
    void aSearchIsRepeatedOnlyIfItsInputsHaveChanged() throws IOException {
        var plan = keep("fixed.txt", "seed 3\nfailure java.lang.AssertionError\n");
        var searched = plan + " passes all 100 variants\n";
        assertThat(consoleOfRealRun()).contains(searched);
        assertThat(consoleOfRealRun()).contains(plan + " passes all 100 variants (from an earlier build");
        System.setProperty("corpus.test.feature", "on");
        try {
            assertThat(consoleOfRealRun()).contains(searched);
        } finally {
            System.clearProperty("corpus.test.feature");
        }
        assertThat(plan).content().startsWith("# passing since");
    }

    private String consoleOfRealRun() {
        var engine = new RealEngine();
        engine.knobs.putAll(Map.of("detsim.corpus", corpus.toString(), "detsim.seeds", "1"));
        assertThat(engine.run(Samples.Outcomes.class, "failsFromSevenOn")).isEmpty();
        return engine.err();
    }

    @Test
    void aPlanForAllTestsDoesNotPassWhileItFailsOne() throws IOException {
        var plan = keep("all.txt", "seed 8\n");
        bench.run(selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim"),
                selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim"));
        assertThat(plan).hasContent("seed 8\n");
    }

    @Test
    void aNewFailureOverwritesNoPlan() throws IOException {
        var old = keep("dev.detsim.tests.junit.Samples.Outcomes.failsFromSevenOn-7.txt", "seed 3\n");
        assertThat(run()).get().asString().startsWith("seed 7 failed");
        assertThat(old).content().endsWith("\nseed 3\n");
        assertThat(corpus.toFile().list()).hasSize(2);
    }

    @Test
    void anOnlySeedRunsAlone() throws IOException {
        keep("plan.txt", "seed 8\n");
        bench.parameters.put("detsim.seed", "1");
        assertThat(run()).isEmpty();
        assertThat(bench.seeds()).containsExactly(1L);
    }

    @Test
    void aFileIsNoCorpus() throws IOException {
        Files.writeString(corpus, "");
        assertThat(run()).get().asString()
                .endsWith("detsim.corpus [" + corpus
                        + "]: expected a directory for plans, but this is a file; name a directory");
    }

    @Test
    void aPlanThatCannotBeReadIsNamed() throws IOException {
        var plan = keep("broken.txt", "seed one\n");
        assertThat(run()).get().asString().contains(plan.toString());
    }
}
