package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.Delay;
import dev.detsim.core.trace.Handover;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.common.DeltaDebugger;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/**
 * Carries the order of threads within some operations over to a smaller workload. Unlike delays and random schedules, that order does not
 * depend on what has run before, so operations and {@linkplain Handover handovers} can be removed independently.
 *
 * @param watched the operations whose order of threads is kept
 */
record OrderTransfer(Trigger failing, List<String> watched, Attempts attempts) {
    /** Maximum number of times that handovers and operations are removed in turns. */
    private static final int ROUNDS = 3;

    /** Shrinks the first set of operations that fails in the original order, and returns it with delays that produce the remaining order. */
    Optional<Trigger> toFirstOf(List<List<String>> candidates) {
        return attempts.scripted(failing.toPlan(), new Handover.Script(watched, Optional.empty()))
                .map(run -> run.evidence().handovers())
                .flatMap(order -> candidates.stream().filter(some -> run(some, order).isPresent()).findFirst()
                        .flatMap(some -> shrink(some, order)));
    }

    private record Scenario(List<String> operations, List<Handover> order) {
    }

    private Optional<Trigger> shrink(List<String> operations, List<Handover> order) {
        var smallest = new Scenario(operations, order);
        for (int round = 0; round < ROUNDS; round++) {
            var current = smallest;
            smallest = attempts.within(0.8, () -> smaller(current));
        }
        var bare = bare(smallest.operations);
        return run(smallest.operations, smallest.order)
                .map(run -> bare.withDelays(run.switches().stream().map(Delay.class::cast).toList()))
                .filter(attempts::fails);
    }

    private Scenario smaller(Scenario scenario) {
        var operations = DeltaDebugger.minimize(scenario.operations, attempts::isOver,
                some -> run(some, scenario.order).isPresent());
        return new Scenario(operations, DeltaDebugger.minimize(within(operations, scenario.order), attempts::isOver,
                some -> run(operations, some).isPresent()));
    }

    private Optional<Recording> run(List<String> operations, List<Handover> order) {
        return attempts.scripted(bare(operations).toPlan(),
                new Handover.Script(watched, Optional.of(within(operations, order))));
    }

    /** Returns the handovers without those of removed operations. */
    private List<Handover> within(List<String> operations, List<Handover> order) {
        var all = new HashSet<>(failing.operations());
        return order.stream().filter(each -> !all.contains(each.actor()) || operations.contains(each.actor())).toList();
    }

    private Trigger bare(List<String> operations) {
        return failing.nonPreemptive().withDelays(List.of()).withOperations(operations);
    }
}
