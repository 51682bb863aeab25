package dev.detsim.runner.explain.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.trace.Recording;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shrinks plans whose runs are computed from their delays. Each run costs one unit of time. */
class ShrinkingCostTest {
    private int runs;

    private static String plan(int delays) {
        return IntStream.range(0, delays)
                .mapToObj(i -> "delay test at read f" + i % 7 + " #1 in C.m() visit " + (i + 1) + " for " + (1000 + i)
                        + "ns\n")
                .collect(Collectors.joining("", "format 6\nseed 8\ndelays listed\n", "schedule random\n"));
    }

    private static RunResult result(String failure) {
        return new RunResult(8, Optional.of(failure).filter(text -> !text.isEmpty()).map(AssertionError::new), 1000, 1,
                1,
                Recording.NONE, new TreeMap<>(), List.of(), Map.of());
    }

    private Reduction shrink(int delays, int budget, Function<List<Delay>, String> failure) {
        Reducer.Runner runner = (plan, _) -> {
            runs++;
            return result(
                    plan.threads().cut().isPresent() ? "" : failure.apply(plan.threads().holdUps().orElse(List.of())));
        };
        return new Reducer(runner, (one, other) -> one.failure().toString().equals(other.failure().toString()),
                () -> (double) runs / budget)
                .shrink(result("lost"), plan(delays)).flatMap(found -> found.record().map(found::withCause))
                .orElseThrow();
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(ints = {25, 250, 1000})
    void stopsWithinTenPercentOfItsBudget(int budget) {
        var reduction = shrink(2000, budget, delays -> delays.size() == 2000 ? "lost" : "");
        assertThat(runs).isLessThanOrEqualTo(budget * 11 / 10);
        assertThat(reduction.isDone()).isFalse();
    }

    /** No delay can be removed, so every pass takes its worst case. */
    @Tag("slow")
    @Test
    void eightTimesTheEventsCostLessThanTwelveTimesTheRuns() {
        assertThat(shrink(40, Integer.MAX_VALUE, delays -> delays.size() == 40 ? "lost" : "").isDone()).isTrue();
        int few = runs;
        assertThat(shrink(320, Integer.MAX_VALUE, delays -> delays.size() == 320 ? "lost" : "").isDone()).isTrue();
        assertThat(runs - few).isLessThan(12 * few);
    }

    @Test
    void keepsTheFailureAlthoughAnotherOneNeedsLess() {
        var reduction = shrink(50, 10_000,
                delays -> delays.stream().filter(delay -> delay.nanos() == 1007 || delay.nanos() == 1031)
                        .count() == 2 ? "lost" : "duplicated");
        assertThat(reduction.needed()).isEqualTo(2);
        assertThat(reduction.run().failure()).get().asString().endsWith("lost");
    }
}
