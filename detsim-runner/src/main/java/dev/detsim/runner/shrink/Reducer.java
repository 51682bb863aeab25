package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.process.Region;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Strike;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.DoubleSupplier;
import java.util.function.Predicate;

/** Shrinks a failing run to its minimal trigger with {@link Passes}, and then looks for its cause with {@link CauseSearch}. */
public final class Reducer {
    /** The share of the time that the passes may use. The rest is for the search for the cause. */
    private static final double SHARE_OF_PASSES = 0.75;
    /** The share of the time after the passes that may be used to show that no part can be removed. */
    private static final double SHARE_OF_MINIMALITY_CHECK = 0.25;
    /** Number of final steps for which source locations are recorded, which take some microseconds each. Delays always get theirs. */
    public static final long LOCATED_STEPS = 20_000;

    private final Runner runner;
    private final BiPredicate<Throwable, Throwable> isSameFailure;
    private final DoubleSupplier usedTime;

    /** Runs plans. */
    @FunctionalInterface
    public interface Runner {
        /** Returns the run of a plan, recorded if there is a recording plan. */
        RunResult run(RunPlan plan, Optional<RecordingPlan> recording);
    }

    /**
     * Creates a reducer.
     *
     * @param isSameFailure tells whether its second argument is the failure of the original run, which is its first
     * @param usedTime      gives the share of the budget that is used, from 0 to 1
     */
    public Reducer(Runner runner, BiPredicate<Throwable, Throwable> isSameFailure, DoubleSupplier usedTime) {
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

    /** Shrinks a failed run with this plan. The result is empty if there was nothing to learn, or if the plan no longer fails. */
    public Optional<Reduction> of(RunResult failed, String planText) {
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
        return Optional.of(runner.run(smallest.toPlan(), Optional.of(recording)))
                .filter(isAlike).map(run -> reduction(original, smallest, run, attempts))
                .filter(Reduction::isInformative);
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
        return run -> failed.failure()
                .flatMap(thrown -> run.failure().filter(other -> isSameFailure.test(thrown, other))).isPresent();
    }

    private static Reduction reduction(Trigger original, Trigger smallest, RunResult run, Attempts attempts) {
        var needed = smallest.parts().stream().distinct().toList();
        var delays = run.events().stream().filter(event -> event.kind() == Kind.HOLD_UP).toList();
        int preemptions = (int) needed.stream().filter(Part::isPreemption).count();
        var faults = Part.injected(needed, FaultEvent.class).map(fault -> needed(fault, run)).toList();
        var plan = lastingPlan(smallest, run, attempts);
        boolean isMinimal = attempts.within(SHARE_OF_MINIMALITY_CHECK, () -> Passes.isMinimal(smallest, attempts));
        return new Reduction(disturbances(original.parts()), disturbances(needed) - preemptions, preemptions,
                original.operations().size(), smallest.operations(), faults, delays, run, plan,
                isMinimal, new CauseSearch(original, smallest, attempts).run(run));
    }

    private static int disturbances(List<Part> parts) {
        return (int) Part.injected(parts, Disturbance.class).count();
    }

    private static NeededFault needed(FaultEvent fault, RunResult run) {
        return new NeededFault(fault, run.recording().strikes().stream().filter(strike -> strike.listed().equals(fault))
                .findFirst().map(Strike::words));
    }

    /**
     * Returns the plan of the minimal run, in the form that is most likely to survive an edit. The new positions of its delays select the same
     * visits. A fault that is named by its place may last for a slightly different time, so that plan has to fail again.
     */
    private static String lastingPlan(Trigger minimal, RunResult run, Attempts attempts) {
        var strikes = run.recording().strikes();
        var delays =
                strikes.stream().map(Strike::byPlace).filter(Delay.class::isInstance).map(Delay.class::cast).toList();
        var named = delays.isEmpty() ? minimal : minimal.withDelays(delays);
        var faults = named.faults().stream().map(fault -> FaultIsolation.byPlace(fault, strikes)).toList();
        return Optional.of(named.withFaults(faults).toPlan()).filter(_ -> !faults.equals(named.faults()))
                .flatMap(placed -> attempts.result(placed).filter(other -> attempts.isAlike(other, placed))
                        .map(other -> PlanText.of(placed, other)))
                .orElseGet(() -> PlanText.of(named.toPlan(), run));
    }
}
