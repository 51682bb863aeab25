package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampleTest {
    @Property(seed = "1", tries = 200)
    void survivesAPlan(@ForAll long seed, @ForAll List<@IntRange Integer> skips) {
        var sample = new Sample(seed, skips);
        var plan = RunPlan.of(1).with(PlanSettings.DEFAULT.with(PlanSettings.Option.SAMPLE, sample.toString()));

        assertThat(
                PlanText.parse(PlanText.of(plan, 0)).settings().get(PlanSettings.Option.SAMPLE).flatMap(Sample::parse))
                .contains(sample);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ".", "1.", "1..2", "1.-2", "a", "1.99999999999"})
    void rejectsOtherTexts(String text) {
        assertThat(Sample.parse(text)).isEmpty();
    }
}
