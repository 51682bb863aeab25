package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The plan of a failing seed can be run again, without its faults too, here and in other JVMs. */
@SharesJvms
class PlanOfAFailureTest {
    @TempDir
    private Path directory;

    /** No test by its name: the node is down at the end if a fault wants it. */
    static class Fragile {
        @Simulation(seeds = 20)
        void isUp(Sim sim) throws Exception {
            Node node = sim.node("n").main(() -> Thread.sleep(60_000)).start();
            sim.faults(Faults.swarm().only(FaultKind.KILL).quorum(0), List.of(node));
            Thread.sleep(3000);
            assertThat(node.isRunning()).isTrue();
        }
    }

    /** The report; empty if the test passes. */
    private static Optional<String> run(Map<String, String> knobs) {
        return EngineTestKit.engine("detsim").selectors(selectClass(Fragile.class)).configurationParameters(knobs)
                .execute().testEvents().finished().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst();
    }

    /** An option that gets lost on the way to another JVM would make another run of it. */
    private static Optional<String> runElsewhere(Path plan) {
        Map<String, String> knobs = new HashMap<>(Map.of("detsim.plan", plan.toString(), "detsim.explain", "0"));
        Optional<String> here = run(knobs);
        knobs.putAll(Map.of("detsim.forks", "1", "detsim.check", "all"));
        assertThat(run(knobs).map(PlanOfAFailureTest::hash)).isEqualTo(here.map(PlanOfAFailureTest::hash));
        return here;
    }

    private static String hash(String report) {
        return Pattern.compile("hash (\\w+)").matcher(report).results().findFirst().orElseThrow().group(1);
    }

    private static String seed(String report) {
        return Pattern.compile("seed (\\d+)").matcher(report).results().findFirst().orElseThrow().group(1);
    }

    @Tag("slow")
    @Test
    void aSweepWritesWhatTheFailureTakes() throws IOException {
        Path plan = directory.resolve("plan.txt");
        String failure = run(Map.of("detsim.planTo", plan.toString())).orElseThrow();
        assertThat(failure).contains("Minimal trigger: 1 fault (shrunk from ");
        assertThat(Files.readString(plan)).containsOnlyOnce("\nfault ").contains("\nfault kill n at ")
                .doesNotContain("\ndelay ", "\nturn ");
        assertThat(runElsewhere(plan)).isPresent();
    }

    @Tag("slow")
    @Test
    void withoutItsFaultsItPasses() throws IOException {
        Path plan = directory.resolve("plan.txt");
        String found = run(Map.of("detsim.explain", "0")).orElseThrow();
        String failure = run(Map.of("detsim.seed", seed(found), "detsim.planTo", plan.toString())).orElseThrow();
        assertThat(Files.readString(plan)).contains("\nfault kill n at ");
        assertThat(runElsewhere(plan).map(PlanOfAFailureTest::hash)).contains(hash(failure));

        Files.writeString(plan, Files.readString(plan).replaceAll("(?m)^(fault|turn) .*\n", "")
                .replace("schedule listed", "schedule drawn"));
        assertThat(runElsewhere(plan)).isEmpty();
    }
}
