package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.Disturbance;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** An element of a plan that shrinking can remove. */
sealed interface Part {
    /** A named operation of the workload. */
    record Operation(String name) implements Part {
    }

    /** An injected fault, delay or preemption. */
    record Injected(Disturbance disturbance) implements Part {
    }

    /** Returns whether this is a delay that only lets another thread run first. */
    default boolean isPreemption() {
        return this instanceof Injected(Delay delay) && delay.next().isPresent();
    }

    /** Returns the operations, faults and delays that a plan lists, in that order. */
    static List<Part> allOf(RunPlan plan) {
        return Stream.<Stream<? extends Part>>of(listed(plan.operations()).map(Operation::new),
                listed(plan.faults()).map(Injected::new), listed(plan.threads().holdUps()).map(Injected::new))
                .<Part>flatMap(parts -> parts).toList();
    }

    private static <T> Stream<T> listed(Optional<List<T>> list) {
        return list.stream().flatMap(List::stream);
    }

    /** Returns a copy of a plan that lists these parts instead of its own. Anything that the plan leaves to the seed stays so. */
    static RunPlan planWith(RunPlan plan, List<Part> parts) {
        var threads = plan.threads();
        var delays = injected(parts, Delay.class).toList();
        var delayed = plan.scheduled(threads.delayed(threads.holdUps().map(_ -> delays)));
        var faulty = plan.faults().isEmpty() ? delayed : delayed.struck(injected(parts, FaultEvent.class).toList());
        return plan.operations().isEmpty() ? faulty : faulty.doing(operations(parts));
    }

    /** Returns the names of the operations among some parts. */
    static List<String> operations(List<Part> parts) {
        return parts.stream().flatMap(part -> part instanceof Operation(var name) ? Stream.of(name) : Stream.empty())
                .toList();
    }

    /** Returns the names that stand for a group of the others, as {@code client1} does for {@code client1/7 put}. */
    static Set<String> groups(List<String> names) {
        return names.stream().flatMap(name -> IntStream.range(0, name.length()).filter(i -> name.charAt(i) == '/')
                .mapToObj(i -> name.substring(0, i))).collect(Collectors.toSet());
    }

    /** Returns the disturbances of one type among some parts. */
    static <T extends Disturbance> Stream<T> injected(List<Part> parts, Class<T> type) {
        return parts.stream().flatMap(part -> part instanceof Injected(var disturbance) && type.isInstance(disturbance)
                ? Stream.of(type.cast(disturbance)) : Stream.empty());
    }
}
