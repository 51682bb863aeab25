package dev.detsim.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.effect.SideEffect;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

class ExpectedEffectsTest {
    @Property(seed = "1", tries = 300)
    void anyEffectSurvivesAPlan(@ForAll String resource, @ForAll @IntRange(max = 999_999_999) int count) {
        var row = new ExpectedEffects.Row(SideEffect.of(SideEffect.Type.TABLE, "update", resource).kind(), 0, count,
                count,
                new StackTraceElement("com.example.Orders$1", "lambda$place$0", count % 2 == 0 ? null : "Orders.kt",
                        -1));
        var expected = new ExpectedEffects(List.of(row, row));
        RunPlan plan = RunPlan.of(0).with(PlanSettings.DEFAULT.with(PlanSettings.Option.EFFECTS, expected.toString()));
        assertThat(PlanText.parse(PlanText.of(plan)).settings().get(PlanSettings.Option.EFFECTS)
                .flatMap(ExpectedEffects::parse))
                .contains(expected);
    }

    @Property(seed = "2", tries = 300)
    void otherTextIsRejected(@ForAll String text) {
        assertThat(ExpectedEffects.parse("update t 0+1/1 at A.b(A.java:1); " + text)).isEmpty();
    }
}
