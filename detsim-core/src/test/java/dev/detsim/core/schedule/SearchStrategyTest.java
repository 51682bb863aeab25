package dev.detsim.core.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Delays;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.ThreadPlan;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which strategies the seeds use. */
class SearchStrategyTest {
    private static final int SEEDS = 20_000;

    private static List<SearchStrategy> strategies(ThreadPlan plan) {
        return LongStream.range(0, SEEDS).mapToObj(seed -> SearchStrategy.of(seed, plan)).toList();
    }

    @Test
    void theSharesAreThoseOfTheManual() {
        var counts = strategies(ThreadPlan.DRAWN).stream().map(SearchStrategy::displayName)
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        var shares = Map.of("random", 0.05, "youngest-first", 0.2, "jitter", 0.3, "site-delays", 0.1, "long-delays",
                0.2, "lockstep", 0.15);

        assertThat(counts).containsOnlyKeys(shares.keySet());
        shares.forEach((name, share) -> assertThat(Math.abs(counts.getOrDefault(name, 0L) - SEEDS * share)).as(name)
                .isLessThan(3 * Math.sqrt(SEEDS * share * (1 - share))));
    }

    @Test
    void withoutDelaysOnlyPreemptionsRemain() {
        assertThat(strategies(ThreadPlan.DRAWN.heldUp(Delays.NONE))).containsOnly(SearchStrategy.RANDOM,
                SearchStrategy.YOUNGEST_FIRST);
    }

    @Test
    void aCalmScheduleAlwaysHasDelays() {
        assertThat(strategies(PlanText.parse("schedule calm").threads())).doesNotContain(SearchStrategy.RANDOM,
                SearchStrategy.YOUNGEST_FIRST);
    }
}
