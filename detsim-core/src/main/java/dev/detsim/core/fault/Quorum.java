package dev.detsim.core.fault;

import dev.detsim.FaultKind;
import dev.detsim.Faults;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanText;
import dev.detsim.core.trace.CounterNames;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How many of the targets of a nemesis stay up, and which kinds of fault that leaves.
 *
 * @param nodes   so many are neither stopped nor cut off at any time
 * @param targets the number of nodes that faults may strike
 */
record Quorum(int nodes, int targets) {
    /** With fewer nodes, a bridge or a ring is whole, or two halves. */
    private static final int LEAST_ARRANGED = 4;
    /** Of fewer nodes, a majority is all of them: nothing could strike that stops one. */
    private static final int LEAST_WITH_MAJORITY = 3;

    /**
     * The quorum that is wished for.
     *
     * @throws IllegalArgumentException if there are no targets, or not so many
     */
    static Quorum of(Faults wishes, int targets) {
        if (targets < 1) {
            throw new IllegalArgumentException("fault injection targets [" + targets + "] nodes: expected 1 or more");
        }
        if (wishes.quorum() == Faults.MAJORITY) {
            return new Quorum(targets < LEAST_WITH_MAJORITY ? 0 : targets / 2 + 1, targets);
        }
        if (wishes.quorum() < 0 || wishes.quorum() > targets) {
            throw new IllegalArgumentException("quorum is [" + wishes.quorum() + "] for [" + targets + "] nodes:"
                    + " expected 0 to " + targets + ". Change it with Faults.quorum");
        }
        return new Quorum(wishes.quorum(), targets);
    }

    /**
     * Those of the kinds that can strike.
     *
     * @throws IllegalArgumentException if none can; the message says why
     */
    Set<FaultKind> possible(Set<FaultKind> kinds) {
        if (kinds.isEmpty()) {
            throw new IllegalArgumentException("no fault kind is enabled: expected at least one FaultKind");
        }
        Set<FaultKind> possible = EnumSet.copyOf(kinds);
        possible.removeIf(kind -> needsMoreNodes(kind) || breaks(kind));
        if (possible.isEmpty()) {
            throw new IllegalArgumentException("none of the enabled faults can be injected into [" + targets + "]"
                    + " nodes: " + reasons(kinds) + ". Enable another fault kind, add nodes or lower the quorum");
        }
        return possible;
    }

    /**
     * Returns the name of the counter that lists the kinds that can never be injected. In a small cluster, ordinary partitions take the place of
     * the kinds that need more nodes, so those are not listed. Counter names must not change.
     */
    Optional<String> impossible(Set<FaultKind> kinds) {
        String reasons = reasons(kinds.stream()
                .filter(kind -> !needsMoreNodes(kind) || !kinds.contains(FaultKind.PARTITION))
                .collect(Collectors.toCollection(() -> EnumSet.noneOf(FaultKind.class))));
        return reasons.isEmpty() ? Optional.empty()
                : Optional.of(CounterNames.IMPOSSIBLE_FAULTS + "[" + targets + "] nodes: " + reasons);
    }

    private String reasons(Set<FaultKind> kinds) {
        return Stream.of(
                reason(kinds, this::needsMoreNodes, "only with " + LEAST_ARRANGED + " nodes or more"),
                reason(kinds, this::breaks, "not under a quorum of [" + nodes + "]"))
                .flatMap(Optional::stream).collect(Collectors.joining("; "));
    }

    private static Optional<String> reason(Set<FaultKind> kinds, Predicate<FaultKind> which, String why) {
        String names = kinds.stream().filter(which).sorted().map(PlanText::name).collect(Collectors.joining(", "));
        return names.isEmpty() ? Optional.empty() : Optional.of(names + " (" + why + ")");
    }

    private boolean needsMoreNodes(FaultKind kind) {
        return FaultEvent.arranges(kind) && targets < LEAST_ARRANGED;
    }

    /** Where every target is needed, nothing that disables one can happen. */
    private boolean breaks(FaultKind kind) {
        int least = FaultEvent.arranges(kind) ? (targets - 1) / 2 : 1;
        return FaultEvent.disables(kind) && !needsMoreNodes(kind) && least > targets - nodes;
    }
}
