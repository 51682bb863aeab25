package dev.detsim.runner.shrink;

import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.HoldUp;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.ThreadPlan;
import dev.detsim.core.trace.Disturbance;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.RecordingPlan;
import dev.detsim.core.trace.Strike;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes operations, faults, hold-ups and switches of threads out of the plan of a failing run, and looks whether it still fails alike, as a person would do
 * by hand. First the seed still draws who runs when; then threads go on until they wait, but for the switches that the failure takes.
 */
public final class Reducer {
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
     * @param plan   the plan that the parts belong to
     * @param needed the parts that are left
     * @param listed the same with their duplicates, as the plan of the run lists them
     * @param run    the run with these, recorded
     * @param isDone whether all was tried
     */
    private record Smaller(RunPlan plan, List<Part> needed, List<Part> listed, RunResult run, boolean isDone) {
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
        return !Part.allOf(plan).isEmpty() || plan.threads().turns().filter(first -> first.size() > 1).isPresent();
    }

    /**
     * What it takes to fail as {@code failed} did, whose plan this is; empty if there was nothing to leave out, or it ends
     * otherwise now.
     */
    public Optional<Reduction> of(RunResult failed, String planText) {
        var plan = withoutSchedule(PlanText.parseWithFirstTurns(planText));
        var all = Part.allOf(plan);
        return smaller(failed, plan, all).map(drawn -> drawn.isDone() ? calm(failed, drawn).orElse(drawn) : drawn)
                .map(found -> reduction(failed, all, found)).filter(found -> !all.isEmpty() || found.switches() > 0);
    }

    /** Leaves the schedule to the seed, because the recorded turns no longer fit once a part is removed. */
    private static RunPlan withoutSchedule(RunPlan plan) {
        var threads = plan.threads();
        return plan.scheduled(new ThreadPlan(threads.switches(), threads.speeds(), threads.often(), threads.holdUps(),
                Optional.empty()));
    }

    private Optional<Smaller> smaller(RunResult failed, RunPlan plan, List<Part> parts) {
        if (!isAlike(failed, runner.run(Part.planWith(plan, parts), Optional.empty()))) {
            return Optional.empty();
        }
        var needed = FewestParts.of(parts, some -> !isOver.getAsBoolean()
                && isAlike(failed, runner.run(Part.planWith(plan, withDuplicates(some, parts)), Optional.empty())));
        var isDone = !isOver.getAsBoolean();
        var listed = withDuplicates(needed, parts);
        var last = runner.run(Part.planWith(plan, listed), Optional.of(RecordingPlan.WHOLE.withSwitches()));
        return Optional.of(new Smaller(plan, needed, listed, last, isDone)).filter(_ -> isAlike(failed, last));
    }

    /** A recorded run may have the same preemption more than once. Equal parts are kept or removed together. */
    private static List<Part> withDuplicates(List<Part> some, List<Part> all) {
        var kept = new HashSet<>(some);
        return all.stream().filter(kept::contains).toList();
    }

    /**
     * The same with threads that go on until they wait, if it fails alike and there is time to find that out. Switches of threads are only added
     * where nothing else says why it fails.
     */
    private Optional<Smaller> calm(RunResult failed, Smaller drawn) {
        var isDisturbed = drawn.needed().stream().anyMatch(Part.Injected.class::isInstance);
        var kept = drawn.listed().stream().filter(part -> !(part instanceof Part.Injected(HoldUp _)));
        var delays = drawn.run().recording().switches().stream().<Part>map(Part.Injected::new)
                .filter(delay -> !isDisturbed || !delay.isPreemption());
        return smaller(failed, CalmPlan.of(drawn.plan()), Stream.concat(kept, delays).toList()).filter(Smaller::isDone);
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

    /** The plan of the last run. Its parts are named by places of the program where it fails alike with those: times change with each commit. */
    private String lasting(RunResult failed, Smaller found) {
        Map<Part, Part> places = found.run().recording().strikes().stream()
                .collect(Collectors.toMap(strike -> new Part.Injected(strike.listed()),
                        strike -> new Part.Injected(strike.byPlace()), (one, _) -> one));
        if (!places.isEmpty() && !isOver.getAsBoolean()) {
            var placed = Part.planWith(found.plan(),
                    found.listed().stream().map(part -> places.getOrDefault(part, part)).toList());
            var run = runner.run(placed, Optional.empty());
            if (isAlike(failed, run)) {
                return PlanText.of(placed, run.hash());
            }
        }
        return PlanText.of(Part.planWith(found.plan(), found.listed()), found.run().hash());
    }

    private boolean isAlike(RunResult failed, RunResult other) {
        return failed.failure().map(symptom).equals(other.failure().map(symptom));
    }
}
