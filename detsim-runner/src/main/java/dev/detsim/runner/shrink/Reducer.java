package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Strike;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Takes operations, faults, hold-ups and switches of threads out of the plan of a failing run, and looks whether it still fails alike, as a person would do
 * by hand. First the seed still draws who runs when; then threads go on until they wait, but for the switches that the failure takes.
 */
public final class Reducer {
    /** A trigger with more delays and preemptions than this does not point at a bug. */
    private static final int FEW = 5;
    /** Hundreds of runs with fewer steps than this take seconds. */
    private static final int CHEAP_STEPS = 5_000;

    private final Runner runner;
    private final Function<Throwable, String> symptom;
    private final BooleanSupplier isOver;

    /** Runs plans. */
    @FunctionalInterface
    public interface Runner {
        /** How the run of a plan ends, recorded if there is a wish for that. */
        RunResult run(RunPlan plan, Optional<RecordingPlan> recording);
    }

    /**
     * A smaller run that fails alike.
     *
     * @param run    the run of the trigger, recorded
     * @param isDone whether all was tried
     */
    private record Smaller(Trigger trigger, RunResult run, boolean isDone) {
        List<Part> needed() {
            return trigger.parts().stream().distinct().toList();
        }

        /** Returns whether a few delays, or nothing but faults and operations, account for how the threads interleave. */
        boolean explainsInterleaving() {
            return trigger.plan().threads().isCalm() ? trigger.delays().size() <= FEW
                    : trigger.hasFaults() && trigger.delays().isEmpty();
        }
    }

    /** One that knows failures again by their {@code symptom}, and tries until the time for it is over. */
    public Reducer(Runner runner, Function<Throwable, String> symptom, BooleanSupplier isOver) {
        this.runner = runner;
        this.symptom = symptom;
        this.isOver = isOver;
    }

    /** Whether a plan has anything that could be left out: operations, faults, hold-ups, or switches between threads. */
    public static boolean canReduce(String planText) {
        if (planText.isBlank()) {
            return false;
        }
        var plan = PlanText.parseWithFirstTurns(planText);
        return !Part.allOf(plan).isEmpty() || plan.threads().turns().map(first -> first.size() > 1).orElse(true);
    }

    /**
     * What it takes to fail as {@code failed} did, whose plan this is; empty if there was nothing to leave out, or it ends
     * otherwise now.
     */
    public Optional<Reduction> of(RunResult failed, String planText) {
        var plan = PlanText.parseWithFirstTurns(planText);
        // The recorded turns no longer fit once a part is removed, so the schedule is left to the seed.
        var original =
                new Trigger(plan.scheduled(plan.threads().withVariant(plan.threads().variant())), Part.allOf(plan));
        if (!isAlike(failed, runner.run(original.toPlan(), Optional.empty()))) {
            return Optional.empty();
        }
        var attempts = new Attempts(runner, run -> isAlike(failed, run), Duration.ofNanos(failed.nanos()), isOver);
        var search = new TriggerSearch(attempts);
        boolean isCheap = failed.steps() < CHEAP_STEPS;
        return recorded(failed, isCheap ? search.minimizeCheap(original) : search.minimize(original))
                .map(drawn -> calm(failed, drawn, attempts).orElse(drawn))
                .map(found -> found.explainsInterleaving() ? found
                        : search.explain(original, found.trigger()).flatMap(better -> recorded(failed, better))
                                .filter(better -> better.explainsInterleaving()
                                        || better.needed().size() < found.needed().size())
                                .orElse(found))
                .map(found -> reduction(failed, original.parts(), found))
                .filter(found -> !original.parts().isEmpty() || found.isLess() || found.needed() > 0);
    }

    private Optional<Smaller> recorded(RunResult failed, Trigger trigger) {
        var isDone = !isOver.getAsBoolean();
        var run = runner.run(trigger.toPlan(), Optional.of(RecordingPlan.WHOLE.withSwitches()));
        return Optional.of(new Smaller(trigger, run, isDone)).filter(_ -> isAlike(failed, run));
    }

    /**
     * The same with threads that go on until they wait, if it fails alike and there is time to find that out. Switches of threads are only added
     * where nothing else says why it fails.
     */
    private Optional<Smaller> calm(RunResult failed, Smaller drawn, Attempts attempts) {
        var isDisturbed = drawn.needed().stream().anyMatch(Part.Injected.class::isInstance);
        var delays = Part.injected(drawn.run().recording().switches().stream().<Part>map(Part.Injected::new)
                .filter(delay -> !isDisturbed || !delay.isPreemption()).toList(), Delay.class).toList();
        return Optional.of(drawn.trigger().delayedBy(delays).calm())
                .filter(calm -> !drawn.trigger().plan().threads().isCalm() && attempts.fails(calm))
                .map(calm -> new TriggerSearch(attempts).fewest(calm, 1))
                .flatMap(calm -> recorded(failed, withOnePreemption(calm, attempts))).filter(Smaller::isDone);
    }

    /** One preemption may only change which thread arrives at another. With its roles swapped, that other one is then enough. */
    private static Trigger withOnePreemption(Trigger calm, Attempts attempts) {
        var successors = calm.delays().stream().flatMap(delay -> delay.next().stream()).distinct().toList();
        if (successors.size() < 2 || calm.delays().size() > FEW) {
            return calm;
        }
        return attempts.recording(calm.toPlan()).stream().flatMap(run -> run.strikes().reversed().stream())
                .flatMap(strike -> strike.byPlace() instanceof Delay delay
                        ? successors.stream().map(next -> Delay.preemption(delay.at(), next)) : Stream.empty())
                .map(one -> calm.delayedBy(List.of(one))).filter(attempts::fails).findFirst().orElse(calm);
    }

    private Reduction reduction(RunResult failed, List<Part> all, Smaller found) {
        var holdUps = found.run().events().stream().filter(event -> event.kind() == Kind.HOLD_UP).toList();
        var switches = (int) found.needed().stream().filter(Part::isPreemption).count();
        var faults = Part.injected(found.needed(), FaultEvent.class).map(fault -> needed(fault, found.run())).toList();
        return new Reduction(disturbances(all), disturbances(found.needed()) - switches, switches,
                Part.operations(all).size(), Part.operations(found.needed()), faults, holdUps, found.run(),
                lasting(failed, found), found.isDone());
    }

    private static int disturbances(List<Part> parts) {
        return (int) Part.injected(parts, Disturbance.class).count();
    }

    private static NeededFault needed(FaultEvent fault, RunResult run) {
        return new NeededFault(fault, run.recording().strikes().stream().filter(strike -> strike.listed().equals(fault))
                .findFirst().map(Strike::words));
    }

    /**
     * Returns the plan of the last run, in the form that is most likely to survive an edit. The new positions of its delays select the same
     * visits. A fault that is named by its place may last for a slightly different time, so that plan has to fail again.
     */
    private String lasting(RunResult failed, Smaller found) {
        var strikes = found.run().recording().strikes();
        var delays =
                strikes.stream().map(Strike::byPlace).filter(Delay.class::isInstance).map(Delay.class::cast).toList();
        var named = delays.isEmpty() ? found.trigger() : found.trigger().delayedBy(delays);
        var faults = named.faults().stream().map(fault -> byPlace(fault, strikes)).toList();
        if (!faults.equals(named.faults()) && !isOver.getAsBoolean()) {
            var placed = named.struckBy(faults).toPlan();
            var run = runner.run(placed, Optional.empty());
            if (isAlike(failed, run)) {
                return PlanText.of(placed, run);
            }
        }
        return PlanText.of(named.toPlan(), found.run());
    }

    private static FaultEvent byPlace(FaultEvent fault, List<Strike> strikes) {
        return strikes.stream().filter(strike -> strike.listed().equals(fault)).findFirst()
                .map(strike -> (FaultEvent) strike.byPlace()).orElse(fault);
    }

    private boolean isAlike(RunResult failed, RunResult other) {
        return failed.failure().map(symptom).equals(other.failure().map(symptom));
    }
}
