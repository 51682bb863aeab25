package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Operation;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A random fault that waits for an operation instead of a time. A short test is over before the first timed fault, and so is the start-up
 * of a long one.
 *
 * @param fault   its {@link FaultEvent#effect} is the number of counted operations that it waits for
 * @param counted the operations that count
 */
record EarlyFault(FaultEvent fault, Predicate<Operation> counted) {
    /** The share of the seeds that have one, if their fault kinds allow it. */
    private static final double SHARE = 0.75;
    /** It waits for at most 2 to this power operations. Each order of magnitude is equally likely. */
    private static final int DOUBLINGS = 7;
    /** The share of the connection faults that hit a reply. To lose a request has the same effect as a timed fault on an idle connection. */
    private static final double REPLIES = 0.75;

    /** Chooses the early fault of a seed that uses these kinds. {@code targets} gives the nodes that a kind can affect. */
    static Optional<EarlyFault> of(Draws draws, List<FaultKind> kinds, Function<FaultKind, List<String>> targets,
            long duration) {
        var usable = kinds.stream()
                .filter(kind -> Stream.of(Operation.values()).anyMatch(each -> FaultEvent.suits(kind, each)))
                .toList();
        if (usable.isEmpty() || !draws.chance(SHARE)) {
            return Optional.empty();
        }
        FaultKind kind = usable.get(draws.below(usable.size()));
        List<String> nodes = targets.apply(kind);
        var fault = FaultEvent.beforeOperation(kind, nodes.get(draws.below(nodes.size())), 0, duration)
                .before((int) StrictMath.pow(2, draws.unit() * DOUBLINGS));
        Operation direction = draws.chance(REPLIES) ? Operation.REPLY : Operation.SEND;
        return Optional.of(new EarlyFault(fault,
                operation -> FaultEvent.suits(kind, Operation.SEND) ? operation == direction
                        : operation != Operation.END && FaultEvent.suits(kind, operation)));
    }
}
