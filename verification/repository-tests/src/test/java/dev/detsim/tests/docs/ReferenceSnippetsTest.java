package dev.detsim.tests.docs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Faults;
import dev.detsim.Node;
import dev.detsim.RunResult;
import dev.detsim.Simulator;
import dev.detsim.api.Detsim;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the Java snippets of the manual's concept and reference pages. */
class ReferenceSnippetsTest {
    @Test
    void simulatorRunsOneSeedInVirtualTime() {
        RunResult result = Simulator.seed(42).run(sim -> Thread.sleep(Duration.ofMinutes(5)));

        assertThat(Duration.ofNanos(result.nanos())).isGreaterThanOrEqualTo(Duration.ofMinutes(5));
    }

    @Test
    void healRestartsTheTargetsOfRandomFaults() {
        RunResult result = Simulator.seed(42).run(sim -> {
            List<Node> servers = sim.nodes("server", 3);
            servers.forEach(server -> server.main(() -> Thread.sleep(Duration.ofDays(1))).start());

            sim.faults(Faults.swarm(), servers);
            Thread.sleep(10_000);
            sim.heal();

            assertThat(servers).allMatch(Node::isRunning);
        });

        assertThat(result.counters().keySet()).anyMatch(counter -> counter.startsWith("drawn."));
    }

    @Test
    void anEscapeIsCountedUnderItsReason() {
        Path file = Repository.ROOT.resolve("pom.xml");

        RunResult result = Simulator.seed(42).run(_ -> {
            String text = Detsim.escape("read the configuration", () -> Files.readString(file));
            assertThat(text).contains("<project");
        });

        assertThat(result.counters()).containsKey("escapes: read the configuration");
    }
}
