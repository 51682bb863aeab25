package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.RecordingPlan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs candidates, and tells whether they fail like the original run. Once the time is over, it runs none and answers no.
 *
 * @param failedAfter the virtual time of the original run
 */
record Attempts(Reducer.Runner runner, Predicate<RunResult> isAlike, Duration failedAfter, BooleanSupplier isOver) {
    private static final int PATIENCE = 10;

    boolean fails(Trigger trigger) {
        return fails(trigger.toPlan());
    }

    /** A candidate that hangs would use up the CPU time, so it is cut off long before the test's own time limit. */
    boolean fails(RunPlan plan) {
        var limit = failedAfter.plusSeconds(1).multipliedBy(PATIENCE);
        if (isOver.getAsBoolean()) {
            return false;
        }
        boolean isCut = limit.compareTo(plan.timeLimit()) < 0;
        var run = runner.run(isCut ? plan.limited(limit) : plan, Optional.empty());
        // At its time limit a run looks for deadlocks, and may find one that the whole run would not report.
        return isAlike.test(run) && !(isCut && run.nanos() > limit.toNanos());
    }

    /** Returns the trigger under the first of so many schedules that makes it fail, beginning with its own. */
    Optional<Trigger> failingVariant(Trigger trigger, int schedules) {
        int own = trigger.plan().threads().variant();
        return IntStream.range(own, own + schedules).mapToObj(trigger::variant).filter(this::fails).findFirst();
    }

    /** Returns the shortest beginning of a list that still fails. Removing the end is safe, because it has not changed anything before it. */
    <T> List<T> shortestPrefix(List<T> all, Function<List<T>, Trigger> triggerWith) {
        int tooFew = -1;
        int enough = all.size();
        while (enough - tooFew > 1) {
            int middle = (tooFew + enough) / 2;
            if (fails(triggerWith.apply(all.subList(0, middle)))) {
                enough = middle;
            } else {
                tooFew = middle;
            }
        }
        return all.subList(0, enough);
    }

    /** Returns the recording of a plan's run, without source locations; empty if the run does not fail. */
    Optional<Recording> recording(RunPlan plan) {
        return isOver.getAsBoolean() ? Optional.empty()
                : Optional
                        .of(runner.run(plan,
                                Optional.of(new RecordingPlan(Long.MAX_VALUE, Optional.empty()).withSwitches())))
                        .filter(isAlike).map(RunResult::recording);
    }

    /** Returns the delays of a plan's run, each named by one visit. The list is empty if the run does not fail. */
    List<Delay> delaysOf(RunPlan plan) {
        return recording(plan).stream().flatMap(recording -> recording.switches().stream())
                .flatMap(each -> each instanceof Delay delay && delay.position().isPresent() ? Stream.of(delay)
                        : Stream.empty())
                .toList();
    }
}
