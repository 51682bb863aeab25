package dev.detsim.tests.verdict;

import static dev.detsim.tests.verdict.Verdict.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Surroundings;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A JVM dies in one stage of an explanation. The report names that stage, and claims nothing that the lost experiment was to show. */
@Tag("slow")
class DyingJvmTest {
    private static final String DIED = "died: it exited with status 137";
    /** Makes the runs of all scripted JVMs. */
    private static SeedProcess real;

    @TempDir
    Path home;

    @BeforeAll
    static void start() {
        real = new ChildProcesses(System.getProperties(), new ChildProcesses.Printed(_ -> {}, _ -> {}))
                .start(DyingJvmTest.class, Conditions.SAME);
    }

    @AfterAll
    static void stop() {
        Surroundings.takeJvmsFrom(Optional.empty());
        real.close();
    }

    /** Kills so many JVMs, each in a run that a class of this name asks for. A dead JVM makes no other run. */
    private static void kill(int count, String caller) {
        var deaths = new AtomicInteger();
        Surroundings.takeJvmsFrom(Optional.of((_, _) -> {
            var isDead = new AtomicBoolean();
            return new ScriptedJvm((subject, options) -> {
                boolean isTarget = StackWalker.getInstance()
                        .walk(frames -> frames.anyMatch(frame -> frame.getClassName().endsWith("." + caller)));
                if (isDead.get() || (isTarget && deaths.incrementAndGet() <= count)) {
                    isDead.set(true);
                    throw new ProcessDied("exited with status 137", List.of(options));
                }
                return real.run(subject, options);
            });
        }));
    }

    private String report(Build build, String test) throws Exception {
        return build.with("explain=5m", "forks=1").run().expect(test, FAILED).failures(test).getFirst().text("report");
    }

    private String simulation() throws Exception {
        return report(Build.of(home, ExplainedSamples.Simulations.class, "race"), "race");
    }

    private String plainTest() throws Exception {
        return report(Build.of(home, ExplainedSamples.PlainRace.class).with("all=true", "seeds=30"), "race");
    }

    @Test
    void withoutADeathNoStageIsNamed() throws Exception {
        kill(0, "Explainer");
        assertThat(List.of(simulation(), plainTest())).allSatisfy(report -> assertThat(report)
                .contains("Decisive moments: ", "Minimal trigger: 1 ").doesNotContain("Incomplete", "died"));
    }

    @Test
    void inTheInput() throws Exception {
        kill(1, "InputShrinker");
        assertThat(report(Build.of(home, ExplainedSamples.Properties.class, "isSmall"), "isSmall"))
                .contains("Incomplete stage: input, because the JVM of an experiment " + DIED, "= 10\nreproduce: ",
                        "Replay: verified in a fresh JVM");
    }

    @Test
    void inTheReplay() throws Exception {
        kill(1, "Replayer");
        assertThat(simulation()).contains("Replay: verified in the same JVM, because the JVM of the replay " + DIED)
                .doesNotContain("DOES NOT REPRODUCE");
    }

    @Test
    void inTheClassification() throws Exception {
        kill(1, "Classifier");
        assertThat(plainTest()).contains("Incomplete stage: classification, because the JVM of an experiment " + DIED,
                "Classification: not classified", "Minimal trigger: 1 ");
    }

    @Test
    void onceInShrinking() throws Exception {
        kill(1, "Passes");
        assertThat(simulation()).contains("Incomplete stage: shrinking, because the JVM of an experiment " + DIED,
                "Minimal trigger: 1 ", "Decisive moments: ");
    }

    @Test
    void inEachCandidate() throws Exception {
        kill(Integer.MAX_VALUE, "Passes");
        assertThat(simulation()).contains("Incomplete stage: shrinking, because the JVM of an experiment " + DIED)
                .containsPattern("Minimal trigger: not ")
                .doesNotContain("raise detsim.explain", "also fails without", "Classification");
    }

    @Test
    void inTheSearchForTheCause() throws Exception {
        kill(1, "CauseSearch");
        assertThat(simulation())
                .contains("Incomplete stage: cause, because the JVM of an experiment " + DIED, "Minimal trigger: 1 ")
                .doesNotContain("ran out");
    }

    @Test
    void inTheGrouping() throws Exception {
        kill(1, "ExactRace");
        assertThat(plainTest()).contains("Incomplete stage: grouping, because the JVM of an experiment " + DIED,
                "Minimal trigger: 1 ");
    }

    @Test
    void inTheDetails() throws Exception {
        kill(1, "DetailedRuns");
        assertThat(simulation())
                .contains("Incomplete stage: details, because the JVM of an experiment " + DIED, "Minimal trigger: 1 ")
                .doesNotContain("returns 1");
    }
}
