package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.RecordingPlan;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs candidates, and tells whether they fail like the original run. Once the time is over, it runs none and answers no. */
record Attempts(Reducer.Runner runner, Predicate<RunResult> isAlike, BooleanSupplier isOver) {
    boolean fails(Trigger trigger) {
        return !isOver.getAsBoolean() && isAlike.test(runner.run(trigger.toPlan(), Optional.empty()));
    }

    /** Returns the trigger under the first of so many schedules that makes it fail, beginning with its own. */
    Optional<Trigger> failingVariant(Trigger trigger, int schedules) {
        int own = trigger.plan().threads().variant();
        return IntStream.range(own, own + schedules).mapToObj(trigger::variant).filter(this::fails).findFirst();
    }

    /** Returns the delays of a plan's run, each named by one visit. The list is empty if the run does not fail. */
    List<HoldUp> delaysOf(RunPlan plan) {
        var run = runner.run(plan, Optional.of(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches()));
        return run.recording().switches().stream().filter(_ -> isAlike.test(run))
                .flatMap(each -> each instanceof HoldUp delay && delay.visit().isPresent() ? Stream.of(delay) : Stream.empty())
                .toList();
    }
}
