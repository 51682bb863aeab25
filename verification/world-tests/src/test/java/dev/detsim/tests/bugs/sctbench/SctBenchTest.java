package dev.detsim.tests.bugs.sctbench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.bugs.Hunt;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Bugs of SCTBench are found within 500 seeds, but for the rarest. */
class SctBenchTest {
    /** One thread of fifty, or of a hundred, must run at one moment. */
    private static final Set<String> RARE = Set.of("Reorder50", "Reorder100", "Twostage100");

    static Stream<SctBench> found() {
        return SctBench.ALL.stream().filter(bench -> !RARE.contains(bench.name()));
    }

    static Stream<SctBench> rare() {
        return SctBench.ALL.stream().filter(bench -> RARE.contains(bench.name()));
    }

    @ParameterizedTest
    @MethodSource("rare")
    void isFoundWithinTwelveThousandSeeds(SctBench bench) {
        assertThat(new Hunt(bench.name(), _ -> bench.program().get().run()).finds(12_000)).isTrue();
    }

    @ParameterizedTest
    @MethodSource("found")
    void isFound(SctBench bench) {
        assertThat(new Hunt(bench.name(), _ -> bench.program().get().run()).finds(500)).isTrue();
    }
}
