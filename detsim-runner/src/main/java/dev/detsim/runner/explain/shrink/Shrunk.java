package dev.detsim.runner.explain.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Strike;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The smallest trigger that the passes have found. It is recorded first, and then searched for its cause. */
public final class Shrunk {
    /** The share of the time after the passes that may be used to show that no part can be removed. */
    private static final double SHARE_OF_MINIMALITY_CHECK = 0.25;

    private final Trigger original;
    private final Trigger smallest;
    private final Attempts attempts;
    private final Supplier<Optional<RunResult>> minimalRun;
    private boolean isCauseComplete = true;

    Shrunk(Trigger original, Trigger smallest, Attempts attempts, Supplier<Optional<RunResult>> minimalRun) {
        this.original = original;
        this.smallest = smallest;
        this.attempts = attempts;
        this.minimalRun = minimalRun;
    }

    /** Records the run of the trigger, and returns the result without a cause; empty if that run does not fail. */
    public Optional<Reduction> record() {
        return minimalRun.get().map(this::reduction);
    }

    /** Returns the result of {@link #record} with what a {@link CauseSearch} finds. */
    public Reduction withCause(Reduction minimal) {
        long refusals = attempts.refusals();
        var cause = new CauseSearch(original, smallest, attempts).run(minimal.run());
        isCauseComplete = attempts.refusals() == refusals || cause.pair().isPresent() || cause.window().isPresent();
        return minimal.with(cause);
    }

    /** Returns false if {@link #withCause} has found no decisive moments, and lacked some of its runs. */
    public boolean isCauseComplete() {
        return isCauseComplete;
    }

    private Reduction reduction(RunResult run) {
        var needed = smallest.parts().stream().distinct().toList();
        var delays = run.events().stream().filter(event -> event.kind() == Kind.HOLD_UP).toList();
        int preemptions = (int) needed.stream().filter(Part::isPreemption).count();
        var faults = Part.injected(needed, FaultEvent.class).map(fault -> needed(fault, run)).toList();
        var plan = lastingPlan(smallest, run, attempts);
        boolean isMinimal = attempts.within(SHARE_OF_MINIMALITY_CHECK, () -> Passes.isMinimal(smallest, attempts));
        return new Reduction(disturbances(original.parts()), disturbances(needed) - preemptions, preemptions,
                original.operations().size(), smallest.operations(), faults, delays, run, plan, isMinimal,
                Cause.UNKNOWN);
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
