package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.Position;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.plan.SwitchRates;
import dev.detsim.core.plan.ThreadPlan;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A candidate for the cause of a failure.
 *
 * @param plan  the plan that decides everything else, such as the schedule
 * @param parts the operations, faults and delays that take the place of the plan's own
 */
record Trigger(RunPlan plan, List<Part> parts) {
    /** A trigger with more delays and preemptions than this does not point at a bug. */
    private static final int MAX_EXPLAINING_DELAYS = 5;
    /** Number of parts that unexplained random preemptions add to the size of a trigger. */
    private static final int RANDOM_SCHEDULE_WEIGHT = 5;
    /** Number of parts that a delay at every visit adds in a workload, where it stops each operation. */
    private static final int REPEATING_WEIGHT = 5;

    /** Returns the plan that runs this trigger. */
    RunPlan toPlan() {
        return Part.planWith(plan, parts);
    }

    Trigger with(List<Part> others) {
        return new Trigger(plan, others);
    }

    List<Delay> delays() {
        return Part.injected(parts, Delay.class).toList();
    }

    List<FaultEvent> faults() {
        return Part.injected(parts, FaultEvent.class).toList();
    }

    /** Returns its operations, without the clients that perform them. */
    List<String> operations() {
        var groups = Part.groups(plan.operations().orElse(List.of()));
        return Part.operations(parts).stream().filter(name -> !groups.contains(name)).toList();
    }

    /** Returns a copy with only these of its {@link #operations}. */
    Trigger withOperations(List<String> kept) {
        var dropped = new HashSet<>(operations());
        kept.forEach(dropped::remove);
        return with(parts.stream().filter(part -> !(part instanceof Part.Operation(var name) && dropped.contains(name)))
                .toList());
    }

    /** Returns a copy with the same operations and delays, and these faults. */
    Trigger withFaults(List<FaultEvent> faults) {
        return with(Stream.concat(parts.stream().filter(part -> !(part instanceof Part.Injected(FaultEvent _))),
                faults.stream().map(Part.Injected::new)).toList());
    }

    /** Returns a copy with the same operations and faults, and these delays. */
    Trigger withDelays(List<Delay> delays) {
        return with(Stream.concat(parts.stream().filter(part -> !(part instanceof Part.Injected(Delay _))),
                delays.stream().map(Part.Injected::new)).toList());
    }

    /** Returns a copy under another variant of the seed's schedule, so many after its own. */
    Trigger withLaterVariant(int distance) {
        return new Trigger(plan.scheduled(plan.threads().withVariant(plan.threads().variant() + distance)), parts);
    }

    /**
     * Returns a copy in which threads run until they block, so that only its delays make them interleave. Every access becomes a scheduling
     * point, so that the number of a point does not depend on the seed.
     */
    Trigger nonPreemptive() {
        var threads = plan.threads();
        return new Trigger(plan.scheduled(new ThreadPlan(
                threads.switches().map(SwitchRates::withoutPreemptions),
                threads.speeds(), threads.often(), threads.holdUps(), Optional.empty(), true, threads.variant())),
                parts);
    }

    /** Returns a coarse copy of a fine-grained trigger with faults on a random schedule. Its runs are cheaper. */
    Optional<Trigger> coarse() {
        var threads = plan.threads();
        return threads.switches().filter(_ -> isFineGrainedCluster())
                .map(rates -> new Trigger(
                        plan.scheduled(new ThreadPlan(Optional.of(rates.underFaults(true, rates.throttled())),
                                threads.speeds(), threads.often(), threads.holdUps(), Optional.empty(), false,
                                threads.variant())),
                        parts));
    }

    private boolean isFineGrainedCluster() {
        return !plan.threads().isCalm() && plan.threads().switches().filter(SwitchRates::coarse).isEmpty()
                && faults().stream().flatMap(fault -> fault.targets().stream()).distinct().count() > 1;
    }

    /** Returns the plan with its operations and faults, in which the seed chooses the delays. */
    RunPlan withRandomDelays() {
        var listed = toPlan();
        return listed.scheduled(listed.threads().delayed(Optional.empty()));
    }

    /** Returns whether a few delays, or nothing but faults and operations, account for how the threads interleave. */
    boolean explainsInterleaving() {
        return plan.threads().isCalm() ? delays().size() <= MAX_EXPLAINING_DELAYS
                : !faults().isEmpty() && delays().isEmpty();
    }

    /**
     * Returns how much a reader has to understand. Random preemptions that the failure may need count as more than a few parts, and a delay at
     * every visit as at least two. Of two triggers that are otherwise equal, the non-preemptive one is smallest, and then the coarse one.
     */
    int size() {
        boolean isRandom = !plan.threads().isCalm();
        long repeating = delays().stream().flatMap(delay -> delay.position().stream())
                .filter(at -> at.visit() == Position.EVERY).count();
        long weight = parts.stream().distinct().count() + repeating * (operations().size() > 2 ? REPEATING_WEIGHT : 1)
                + (isRandom && !explainsInterleaving() ? RANDOM_SCHEDULE_WEIGHT : 0);
        return (int) (3 * weight + (isRandom ? 1 : 0) + (isFineGrainedCluster() ? 1 : 0));
    }
}
