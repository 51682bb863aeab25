package dev.detsim.tests.bugs.flaky;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.tests.bugs.Hunt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each flaky test gets a seed, which fails it every time; without its cause no seed does. */
class FlakyTestsTest {
    private static final int SEEDS = 1000;
    private static final int TIMES = 10;

    static Stream<FlakyTest> all() {
        return FlakyTest.ALL.stream();
    }

    @ParameterizedTest
    @MethodSource("all")
    void isFoundAndFailsTenTimesOfTen(FlakyTest test) {
        var hunt = new Hunt(test.name(), _ -> test.flaky().run());
        var seed = LongStream.range(0, SEEDS).filter(candidate -> !hunt.result(candidate).passed()).findFirst();
        assertThat(seed).isPresent();
        var runs = IntStream.range(0, TIMES).mapToObj(_ -> hunt.result(seed.getAsLong())).toList();
        assertThat(runs).noneMatch(RunResult::passed);
        assertThat(runs.stream().map(RunResult::hash).collect(Collectors.toSet())).hasSize(1);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("all")
    void withoutTheCauseItPasses(FlakyTest test) {
        assertThat(new Hunt(test.name(), _ -> test.steady().run()).failing(SEEDS)).isEmpty();
    }
}
