package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InputOrderTest {
    @Property(seed = "1", tries = 100)
    void survivesAPlan(@ForAll boolean isList, @ForAll @IntRange(max = 1000) int first,
            @ForAll @IntRange(min = 1, max = 1000) int count) {
        var order = isList ? InputOrder.list(count) : new InputOrder(InputOrder.Source.EDGES, first, count, 2000);
        var plan = RunPlan.of(1).with(PlanSettings.DEFAULT.with(PlanSettings.Option.INPUTS, order.toString()));

        assertThat(PlanText.parse(PlanText.of(plan, 0)).settings().get(PlanSettings.Option.INPUTS)
                .flatMap(InputOrder::parse)).contains(order);
    }

    @Property(seed = "1", tries = 100)
    void anyRangeOfSeedsRunsEachFixedInputOnce(@ForAll int base, @ForAll @IntRange(max = 10) int first,
            @ForAll @IntRange(min = 1, max = 10) int count) {
        var order = new InputOrder(InputOrder.Source.EDGES, first, count, 20);

        assertThat(LongStream.range(base, base + 20L).boxed().flatMapToInt(seed -> order.index(seed).stream()))
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, count).boxed().toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "list", "list 0", "list -1", "list 9999999999", "edges 2", "edges 2 from 9 of 10"})
    void rejectsOtherTexts(String text) {
        assertThat(InputOrder.parse(text)).isEmpty();
    }
}
