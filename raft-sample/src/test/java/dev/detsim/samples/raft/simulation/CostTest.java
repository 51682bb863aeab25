package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.jvm.AnotherJvm;
import java.util.Map;
import java.util.stream.Collectors;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Guards against a creeping cost with counts that do not depend on the machine. The JVM runs without escape analysis, so allocation does not depend on
 * when code is compiled. If a change is worth its cost, as {@code build/compare} measures it, or lowers the cost, update the figures.
 */
@Tag("slow")
class CostTest {
    private static final Map<String, Long> EXPECTED =
            Map.of("raft steps", 39_542L, "raft kilobytes", 97_283L, "echo steps", 21_786L, "echo kilobytes", 5_671L);

    @Test
    void stepsAndAllocationStayWithinFivePercent() throws Exception {
        Map<String, Long> counts = AnotherJvm.of(CostMain.class).withAgent().run().succeeded().stream()
                .filter(line -> line.matches("(raft|echo) \\w+ \\d+")).collect(Collectors.toMap(
                        line -> line.replaceFirst(" \\d+", ""), line -> Long.valueOf(line.replaceAll("\\D", ""))));

        EXPECTED.forEach((name, expected) -> assertThat(counts.get(name)).as(name + " in " + counts)
                .isCloseTo(expected, Percentage.withPercentage(5)));
    }
}
