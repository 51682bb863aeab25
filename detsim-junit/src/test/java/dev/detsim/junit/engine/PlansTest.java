package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;

/** Plans and hashes in files that people name and edit. */
class PlansTest {
    private static final String PASSES = "dev.detsim.tests.junit.Samples$Outcomes.passes";
    private final Bench bench = new Bench();
    @TempDir
    private Path directory;
    private Path plan;

    @BeforeEach
    void namePlan() {
        plan = directory.resolve("plan.txt");
        bench.parameters.put("detsim.plan", plan.toString());
    }

    /** What failed the test; empty if it passed. */
    private Optional<String> run() {
        return bench.run(selectMethod(Samples.Outcomes.class, "passes", "dev.detsim.Sim")).testEvents().finished()
                .stream().flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::getMessage).findFirst();
    }

    @Test
    void missingPlanIsNamedWithItsWholePath() {
        bench.parameters.put("detsim.plan", "no/plan.txt");
        assertThat(run()).contains(
                "detsim.plan [no/plan.txt]: expected a plan file, but "
                        + Path.of("no/plan.txt").toAbsolutePath() + " does not exist; create one with detsim.planTo");
    }

    @Test
    void emptyPlanIsWhatASweepLeavesThatPasses() throws IOException {
        Files.createFile(plan);
        assertThat(run()).contains("detsim.plan [" + plan
                + "] is empty: expected a plan. detsim.planTo writes one only if a seed fails, or if you run a single seed, as with detsim.seed=0");
    }

    @Test
    void planWithAByteOrderMarkIsRead() throws IOException {
        Files.writeString(plan, "\uFEFFformat 2\r\nseed 3\r\n");
        assertThat(run()).isEmpty();
        assertThat(bench.seeds()).containsExactly(3L);
        assertThat(bench.err()).isEmpty();
    }

    @Test
    void planInAnotherEncodingIsNamed() throws IOException {
        Files.write(plan, "seed 3\n# prüfen".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(run()).contains("line 2 of [" + plan + "] is not valid UTF-8: save the file as UTF-8");
    }

    /** The fake world gives seed 3 this hash. */
    @Test
    void sameRunSaysNothing() throws IOException {
        Files.writeString(plan, PlanText.of(RunPlan.of(3), 0x0123456789abcdefL + 3));
        assertThat(run()).isEmpty();
        assertThat(bench.err()).isEmpty();
    }

    @Test
    void anotherRunIsSaidWithWhatHasChanged() throws IOException {
        Files.writeString(plan, PlanText.of(RunPlan.of(3), 5).replaceFirst("\n", "\n# fingerprint detsim:0.0.1\n"));
        assertThat(run()).isEmpty();
        assertThat(bench.err()).contains(
                "detsim: warning: this run diverged from the run that the plan records: the trace hash was 0000000000000005 and is now 0123456789abcdf2\n");
    }

    /** As a build has them: each JVM replaces what an earlier one has left of its own tests, and nothing else. */
    @Test
    void hashesOfAllTestsAndJvmsAreInOneFile() throws IOException {
        var file = directory.resolve("hashes");
        var another = "detsim: com.example.ShopTest.adds: seed 0 passed: 1 step, 1 s simulated, hash 1";
        Files.write(file, List.of("other text", another, another.replace("com.example.ShopTest.adds", PASSES)));
        bench.parameters.remove("detsim.plan");
        bench.parameters.put("detsim.seeds", "2");
        bench.parameters.put("detsim.hashes", file.toString());
        run();
        bench.run(selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim"));
        assertThat(Files.readAllLines(file)).hasSize(5).startsWith(another).satisfiesOnlyOnce(
                line -> assertThat(line).startsWith("detsim: " + PASSES + ": seed 0 passed: 12,345 steps"))
                .anySatisfy(line -> assertThat(line).contains("Outcomes.failsFromSevenOn: seed 1 "));
    }
}
