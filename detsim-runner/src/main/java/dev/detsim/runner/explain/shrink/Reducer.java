package dev.detsim.runner.explain.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.Region;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.runner.run.Sweep;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;

/** Shrinks a failing run to its minimal trigger with {@link Passes}. */
public final class Reducer {
    /** The share of the time that the passes may use. The rest is for the search for the cause. */
    private static final double SHARE_OF_PASSES = 0.75;

    /** Number of final steps for which source locations are recorded, which take some microseconds each. Delays always get theirs. */
    public static final long LOCATED_STEPS = 20_000;

    private final Runner runner;
    private final BiPredicate<RunResult, RunResult> isSameFailure;
    private final DoubleSupplier usedTime;

    /** Runs plans. */
    @FunctionalInterface
    public interface Runner {
        /** Returns the run of a plan, recorded if there is a recording plan, or throws a {@link NoResultException}. */
        RunResult run(RunPlan plan, Optional<RecordingPlan> recording);
    }

    /**
     * Creates a reducer.
     *
     * @param isSameFailure tells whether its second argument has the failure of the original run, which is its first. Both have failed
     * @param usedTime      gives the share of the budget that is used, from 0 to 1
     */
    public Reducer(Runner runner, BiPredicate<RunResult, RunResult> isSameFailure, DoubleSupplier usedTime) {
        this.runner = runner;
        this.isSameFailure = isSameFailure;
        this.usedTime = usedTime;
    }

    /** Returns whether a run has anything that could be left out: operations, faults, delays, preemptions, or an unusual environment. */
    public static boolean canReduce(RunResult failed, String planText) {
        if (planText.isBlank()) {
            return false;
        }
        var plan = PlanText.parseWithFirstTurns(planText);
        return !Part.allOf(plan).isEmpty() || plan.threads().turns().map(first -> first.size() > 1).orElse(true)
                || failed.recording().dated() || !Region.drawn(plan.key()).equals(Region.USUAL);
    }

    /** Shrinks a failed run with this plan. The result is empty if the plan no longer fails. */
    public Optional<Shrunk> shrink(RunResult failed, String planText) {
        var original = triggerOf(planText);
        var isAlike = alike(failed);
        var repeated = runner.run(original.toPlan(), Optional.empty());
        if (!isAlike.test(repeated)) {
            return Optional.empty();
        }
        var attempts = new Attempts(runner, isAlike, Duration.ofNanos(failed.nanos()), usedTime);
        attempts.allowDelaysOf(repeated);
        var smallest = attempts.within(SHARE_OF_PASSES, () -> Passes.shrink(original, Passes.all(), attempts));
        var recording = new RecordingPlan(Math.max(0, failed.steps() - LOCATED_STEPS), Optional.empty()).withSwitches();
        return Optional.of(new Shrunk(original, smallest, attempts,
                () -> recorded(smallest, recording).or(() -> attempts.earlierRun(smallest.toPlan()))
                        .or(() -> Optional.of(Sweep.withoutEvents(repeated))).filter(isAlike)));
    }

    /** Returns empty if the run has no result. The trigger is then reported without its events. */
    private Optional<RunResult> recorded(Trigger trigger, RecordingPlan recording) {
        return NoResultException.orEmpty(() -> runner.run(trigger.toPlan(), Optional.of(recording)));
    }

    /** Finds the racing accesses of a failed run without shrinking it. The result is empty if the plan has faults. */
    public Optional<RacingPair> raceOf(RunResult failed, String planText) {
        var original = triggerOf(planText);
        var attempts = new Attempts(runner, alike(failed), Duration.ofNanos(failed.nanos()), usedTime);
        var repeated = original.faults().isEmpty() ? attempts.result(original.toPlan()) : Optional.<RunResult>empty();
        repeated.ifPresent(attempts::allowDelaysOf);
        return repeated.filter(run -> attempts.isAlike(run, original.toPlan()))
                .flatMap(_ -> new ExactRace(original, attempts).pair());
    }

    /**
     * The recorded turns no longer fit once a part is removed, so the schedule is left to the seed. Listed preemptions, as from the schedule
     * search, need a non-preemptive schedule instead.
     */
    private static Trigger triggerOf(String planText) {
        var plan = PlanText.parseWithFirstTurns(planText);
        var trigger = new Trigger(plan, Part.allOf(plan)).withLaterVariant(0);
        return trigger.parts().stream().anyMatch(Part::isPreemption) ? trigger.nonPreemptive() : trigger;
    }

    private Predicate<RunResult> alike(RunResult failed) {
        return run -> !failed.passed() && !run.passed() && isSameFailure.test(failed, run);
    }
}
