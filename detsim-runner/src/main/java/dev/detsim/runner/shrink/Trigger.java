package dev.detsim.runner.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import java.util.List;
import java.util.stream.Stream;

/**
 * A candidate for the cause of a failure.
 *
 * @param plan  the plan that decides everything else, such as the schedule
 * @param parts the operations, faults and delays that take the place of the plan's own
 */
record Trigger(RunPlan plan, List<Part> parts) {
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

    boolean hasFaults() {
        return !faults().isEmpty();
    }

    /** Returns a copy with the same operations and delays, and these faults. */
    Trigger struckBy(List<FaultEvent> faults) {
        return with(Stream.concat(parts.stream().filter(part -> !(part instanceof Part.Injected(FaultEvent _))),
                faults.stream().map(Part.Injected::new)).toList());
    }

    /** Returns a copy with the same operations and faults, and these delays. */
    Trigger delayedBy(List<Delay> delays) {
        return with(Stream.concat(parts.stream().filter(part -> !(part instanceof Part.Injected(Delay _))),
                delays.stream().map(Part.Injected::new)).toList());
    }

    /** Returns a copy under another variant of the seed's schedule. */
    Trigger variant(int number) {
        return new Trigger(plan.scheduled(plan.threads().withVariant(number)), parts);
    }

    /** Returns a copy in which threads are never preempted, so that only its delays make them interleave. */
    Trigger calm() {
        return new Trigger(CalmPlan.of(plan), parts);
    }
}
