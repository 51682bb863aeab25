package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.Simulator;
import dev.detsim.tests.options.NeedsOptions;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan lists the options that shape its run, and runs with them whatever the options of the sweep are. */
@Tag("slow")
@SharesJvms
class PlanOptionsTest {
    private static final String SHARE = "option share " + System.getProperty("detsim.share") + "\n";

    @TempDir
    private Path corpus;

    private RealEngine engine() {
        var engine = new RealEngine();
        engine.knobs.put("detsim.corpus", corpus.toString());
        engine.knobs.put("detsim.explain", "0");
        return engine;
    }

    private String onlyPlan() throws IOException {
        try (var files = Files.list(corpus)) {
            return Files.readString(files.findFirst().orElseThrow());
        }
    }

    @Test
    void aPlanSavedUnderStaleReadsFailsInAnOrdinarySweep() throws IOException {
        assertThat(engine().run(NeedsOptions.class, "publishes")).as("without the plan").isEmpty();
        var stale = engine();
        stale.knobs.put("detsim.races", "stale");
        assertThat(stale.run(NeedsOptions.class, "publishes")).isPresent();

        assertThat(engine().run(NeedsOptions.class, "publishes")).get().asString().contains("stale value");
        assertThat(onlyPlan()).contains("option races stale\n", SHARE, "option assertions on")
                .doesNotContain("passes since");
    }

    @Test
    void aPlanWithOtherJvmOptionsRunsInAJvmThatHasThem() throws IOException {
        assertThat(engine().run(NeedsOptions.class, "countsInEachNode")).as("without the plan").isEmpty();
        Files.writeString(corpus.resolve("plan.txt"), """
                format 2
                option share dev.detsim.tests.options.Counter
                option assertions off
                seed 0
                """);

        assertThat(engine().run(NeedsOptions.class, "countsInEachNode")).get().asString().contains("shared counter");
    }

    @Test
    void aPlanForAnotherAgentFailsWithTheRemedy() throws IOException {
        Files.writeString(corpus.resolve("plan.txt"), "format 2\noption points off\nseed 0\n");

        assertThat(engine().run(NeedsOptions.class, "countsInEachNode")).get().asString().contains("plan.txt",
                "run it with DETSIM_AGENT_POINTS=off");
    }

    @Test
    void simulatorRefusesAPlanThatThisJvmCannotRun() throws IOException {
        assertRefused("option memory com.example.\n", "start the JVM with -Ddetsim.memory=com.example.");
        assertRefused("option races stale\n", "pass the plan to a @Simulation test with -Ddetsim.plan");
    }

    private void assertRefused(String option, String remedy) throws IOException {
        var simulator = Simulator.plan(Files.writeString(corpus.resolve("plan.txt"), "format 2\n" + SHARE + option));

        assertThatThrownBy(() -> simulator.run(_ -> Thread.sleep(1))).isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(remedy);
    }
}
