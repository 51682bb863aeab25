package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.Named;
import dev.detsim.runner.Ordinary;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.explain.Replay;
import dev.detsim.runner.jvm.Codec;
import dev.detsim.tests.runner.Samples;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MissingServersTest {
    private static final Subject SIMULATION = Named.of(Samples.Outcomes.class, "chosen");

    @Test
    void ordinaryTestMayBeLeftOut() throws Exception {
        assertThat(line(new Ordinary(MissingServersTest.class),
                List.of("db", "localhost:5432")))
                .hasValue(
                        "Missing servers: db, localhost:5432. No node listened there, and real servers are unreachable"
                                + " from a simulation.\n  If the test needs one, exclude the test with"
                                + " -Ddetsim.all=-dev.detsim.runner.output.MissingServersTest, or call it inside"
                                + " Detsim.escape(\"reason\", () -> …)");
    }

    @Test
    void simulationMayStartOne() throws Exception {
        assertThat(line(SIMULATION, List.of("localhost:5432")).orElseThrow())
                .contains("If the test needs one, start it as a node, or call it inside");
    }

    @Test
    void whereAllWereThereNothingIsSaid() throws Exception {
        assertThat(line(SIMULATION, List.of())).isEmpty();
    }

    private static Optional<String> line(Subject test, List<String> servers) throws Exception {
        var run = new RunResult(1, Optional.of(new AssertionError("broken")), 1, 1, 1, Recording.NONE,
                new TreeMap<>(Map.of("not in the world: a counter", 1L)), List.of(), List.of(), Map.of(), servers,
                RunStatus.ENDED);
        var transferred = (RunResult) Codec.decoded(Codec.encoded(run));
        return MissingServers.of(Explained.of(test, transferred, Replay.never("it was not asked for"), List.of()));
    }
}
