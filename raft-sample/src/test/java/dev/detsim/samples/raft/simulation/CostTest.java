package dev.detsim.samples.raft.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Guards against a creeping cost with counts that do not depend on the machine. The JVM runs without escape analysis, so allocation does not
 * depend on when code is compiled. If a change lowers a count, or is worth its cost as {@code build/compare} measures it, update the figures.
 */
@Tag("slow")
class CostTest {
    private static final double TOLERANCE = 0.03;
    private static final Map<String, Cost> MEASURED = new HashMap<>();

    /** The steps of all seeds, and for each step the calls of detsim's methods and the bytes that detsim and the program allocate. */
    private record Cost(long steps, long calls, long bytes) {
        boolean isCloseTo(Cost other) {
            return isClose(steps, other.steps) && isClose(calls, other.calls) && isClose(bytes, other.bytes);
        }

        private static boolean isClose(long actual, long expected) {
            return Math.abs(actual - expected) <= TOLERANCE * expected;
        }
    }

    @BeforeAll
    static void measure(@TempDir Path directory) throws IOException, InterruptedException {
        CallCounters.jvm(CostMain.class, directory).run().succeeded().stream()
                .filter(line -> line.startsWith(CostMain.PREFIX))
                .map(line -> line.substring(CostMain.PREFIX.length()).split(" ", -1))
                .forEach(words -> MEASURED.put(words[0],
                        new Cost(Long.parseLong(words[1]), Long.parseLong(words[2]), Long.parseLong(words[3]))));
    }

    private static Cost of(String program) {
        return Objects.requireNonNull(MEASURED.get(program), program);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            raft,        52051,   1557,  2878
            idle,           56,   1174, 23155
            echo,        34284,    923,   208
            timers,      17448,    294,   152
            pool,        30609,    389,   385
            journal,      3250,   3260,  3813
            computation,    88, 772199,  9900
            arithmetic,      8, 802209, 95499
            arithmetic-beside-plain-points, 8, 1402235, 95470
            """)
    void staysWithinThreePercent(String program, long steps, long calls, long bytes) {
        var expected = new Cost(steps, calls, bytes);
        assertThat(of(program)).as(program).matches(expected::isCloseTo, "within 3% of " + expected);
    }

    @Test
    void anEmptyCheckAfterEachStepIsNoticed() {
        assertThat(of("timers-with-invariant").calls).isGreaterThan(Math.round(of("timers").calls * (1 + TOLERANCE)));
    }
}
