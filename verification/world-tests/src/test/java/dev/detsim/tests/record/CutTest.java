package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.Cut;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.Stop;
import dev.detsim.core.trace.TraceEvent;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cut follows the plan up to its step, and a non-preemptive schedule after it. */
class CutTest {
    private static final SimBody COUNTS = _ -> {
        var count = new AtomicInteger();
        Runnable add = () -> IntStream.range(0, 5).forEach(_ -> count.set(count.get() + 1));
        var threads = Stream.generate(() -> new Thread(add)).limit(3).toList();
        threads.forEach(Thread::start);
        for (var thread : threads) {
            thread.join();
        }
        assertThat(count).hasValue(15);
    };

    private static RunResult run(RunPlan plan) {
        return Worlds.run(RunOptions.of(plan).recorded(), COUNTS);
    }

    @Test
    void aCutAfterTheEndChangesNothing() {
        for (long seed = 0; seed < 40; seed++) {
            var whole = run(RunPlan.of(seed));
            assertThat(run(RunPlan.of(seed).cut(Cut.at(whole.steps() + 1))).hash()).isEqualTo(whole.hash());
        }
    }

    @Test
    void aCutAtTheStartRemovesEveryRace() {
        var plans = LongStream.range(0, 40).mapToObj(RunPlan::of).toList();
        assertThat(plans).anyMatch(plan -> !run(plan).passed());
        assertThat(plans.stream().map(plan -> run(plan.cut(Cut.at(0)))))
                .allMatch(run -> run.passed() && run.events().stream().noneMatch(TraceEvent::isDisturbance));
    }

    @Test
    void aRandomContinuationBringsRacesBack() {
        assertThat(IntStream.rangeClosed(1, 40)
                .mapToObj(variant -> run(RunPlan.of(variant).cut(Cut.at(0).withVariant(variant)))))
                .anyMatch(run -> !run.passed());
    }

    @Test
    void aStopLosesAnUpdateOnlyIfAnotherThreadGetsFarEnough() {
        var stops = IntStream.rangeClosed(1, 10)
                .mapToObj(point -> Cut.at(0).stopping(new Stop("test.1/1", point, 0, Optional.of("test.1/2"))));
        var failing = stops.filter(cut -> !run(RunPlan.of(0).cut(cut)).passed()).findFirst().orElseThrow();
        assertThat(run(RunPlan.of(0).cut(failing.releasingAfter(0))).passed()).isTrue();
        assertThat(run(RunPlan.of(0).cut(failing.releasingAfter(5))).passed()).isFalse();
    }

    @Property(seed = "67")
    void aCutSurvivesItsText(@ForAll @LongRange(max = 999_999_999_999L) long step,
            @ForAll @IntRange(max = 99) int variant,
            @ForAll @LongRange(max = 999_999) long nanos, @ForAll boolean isReleased) {
        var stop = new Stop("n1.2/7", step / 2, nanos, nanos == 0 ? Optional.of("n1.2/3") : Optional.empty());
        var cut = Cut.at(step).withVariant(variant).stopping(stop);
        var plan = RunPlan.of(1).onProcessors(2).cut(isReleased ? cut.releasingAfter(nanos) : cut);
        assertThat(PlanText.of(plan)).startsWith("format 9\n");
        assertThat(PlanText.parse(PlanText.of(plan))).isEqualTo(plan);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cut", "cut at step -1", "cut at step 3 until 2", "cut at step 3 stop main at 1 for 5ns",
        "cut at step 3 stop a.1/1 at 1 for 0ns"})
    void aMalformedCutNamesItsLineAndTheExpectedForm(String line) {
        assertThatThrownBy(() -> PlanText.parse("format 7\n" + line)).hasMessageContainingAll("line 2", line,
                "expected cut at step 78");
    }
}
