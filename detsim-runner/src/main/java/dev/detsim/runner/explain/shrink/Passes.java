package dev.detsim.runner.explain.shrink;

import dev.detsim.Delays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Shrinks a trigger by a list of passes under one budget. */
final class Passes {
    /** Number of rounds that any trigger may take. Each doubling of its parts allows one more. */
    private static final int BASE_ROUNDS = 5;
    /** Share of the remaining time that one pass may use. */
    private static final double PASS_TIME_SHARE = 0.5;
    /** Number of schedules under which the last pass tries each smaller trigger. */
    private static final int SCHEDULES_PER_CANDIDATE = 16;
    /** Removing more delays than this shifts a run so much that its faults are tried under several schedules. */
    private static final int MANY_DELAYS = 5;
    /** Number of schedules under which those faults are tried. */
    private static final int SCHEDULES_WITHOUT_DELAYS = 16;
    /** Number of schedules under which the faults of a fine-grained run are tried in a coarse one. */
    private static final int COARSE_SCHEDULES = 2;
    /** A trigger that explains its interleaving with at most this many delays needs no restart. */
    private static final int MAX_DELAYS_WITHOUT_RESTART = 2;
    /** Maximum number of faults in a trigger for which a restart is tried. */
    private static final int MAX_FAULTS_FOR_RESTART = 5;
    /** Maximum number of schedules in which a restart looks for the failure. */
    private static final int RESTART_SCHEDULES = 256;
    /** Maximum number of failing runs among those schedules that are shrunk. */
    private static final int MAX_RESTARTS = 5;
    /** A run of so many steps is short enough, even if the original one was shorter. Each delay adds steps. */
    private static final int SHORT_RUN = 100;

    private Passes() {
    }

    /** Returns the passes, those first that can remove the most with the fewest runs. */
    static List<Pass> all() {
        return List.of(Passes::removeAllDelays, Passes::cutTail, FaultIsolation::lastFaults,
                FaultIsolation::atFirstCalls,
                OperationIsolation::inSameOrder,
                DelayIsolation::decisiveStop,
                DelayIsolation::lastSites, OperationIsolation::inOtherOrders, Passes::restart,
                RangeRemoval.underSchedules(1), FaultIsolation::earlier,
                PreemptionListing::apply, DelayMerger::apply,
                RangeRemoval.underSchedules(SCHEDULES_PER_CANDIDATE));
    }

    /**
     * Repeats the passes until none finds a smaller trigger. Each pass may use only a share of the time that is left, so that an expensive one
     * cannot starve the others. The number of rounds is logarithmic in the number of parts, and no pass takes more than linearly many runs.
     */
    static Trigger shrink(Trigger failing, List<Pass> passes, Attempts attempts) {
        var smallest = failing;
        int rounds = BASE_ROUNDS + Integer.SIZE - Integer.numberOfLeadingZeros(failing.parts().size());
        for (int round = 0; round < rounds && !attempts.isOver(); round++) {
            var before = smallest;
            for (var pass : passes) {
                var current = smallest;
                smallest = attempts.within(PASS_TIME_SHARE, () -> pass.apply(current, attempts))
                        .filter(found -> found.size() < current.size() && !isLonger(found, failing, attempts))
                        .orElse(current);
            }
            var fewest = smallest;
            smallest = attempts.within(PASS_TIME_SHARE, () -> OutageShortener.apply(fewest, attempts));
            if (smallest.equals(before) && isMinimal(smallest, attempts)) {
                break;
            }
        }
        return smallest;
    }

    /** Returns whether a workload fails only after more steps than it did at first. With faults, a run's length says little. */
    private static boolean isLonger(Trigger found, Trigger original, Attempts attempts) {
        return !original.operations().isEmpty() && original.faults().isEmpty()
                && attempts.steps(found) > Math.max(SHORT_RUN, attempts.steps(original));
    }

    /** Returns whether there was time to show that no part can be removed. Candidates that have passed before take no time. */
    static boolean isMinimal(Trigger failing, Attempts attempts) {
        long refusals = attempts.refusals();
        return RangeRemoval.underSchedules(1).apply(failing, attempts).filter(failing::equals).isPresent()
                && attempts.refusals() == refusals;
    }

    /** Delays shift the time of everything after them, so faults may need another schedule to cause the failure alone. */
    private static Optional<Trigger> removeAllDelays(Trigger failing, Attempts attempts) {
        var without = failing.withDelays(List.of());
        boolean needsLuck = !failing.faults().isEmpty() && failing.delays().size() > MANY_DELAYS;
        return attempts.failingVariant(without.nonPreemptive(), 1)
                .or(() -> without.coarse().flatMap(coarse -> attempts.failingVariant(coarse, COARSE_SCHEDULES)))
                .or(() -> failing.delays().isEmpty() ? Optional.empty()
                        : attempts.failingVariant(without, needsLuck ? SCHEDULES_WITHOUT_DELAYS : 1));
    }

    /** Removes the faults and delays after the cause. That is safe, because they have not changed anything before them. */
    private static Optional<Trigger> cutTail(Trigger failing, Attempts attempts) {
        var early = shortestPrefix(failing.faults(), failing::withFaults, attempts);
        return Optional.of(shortestPrefix(early.delays(), early::withDelays, attempts));
    }

    private static <T> Trigger shortestPrefix(List<T> all, Function<List<T>, Trigger> triggerWith, Attempts attempts) {
        return triggerWith.apply(Attempts.shortestPrefix(all, prefix -> attempts.fails(triggerWith.apply(prefix))));
    }

    /**
     * Searches for the same failure with new delays and without preemptions. The delays of a late failure all shift each other's timing, so
     * that hardly any can be removed, and a failure that preemptions have caused has no delay that points at it.
     */
    private static Optional<Trigger> restart(Trigger failing, Attempts attempts) {
        if ((failing.explainsInterleaving() && failing.delays().size() <= MAX_DELAYS_WITHOUT_RESTART)
                || failing.faults().size() > MAX_FAULTS_FOR_RESTART
                || failing.plan().threads().often() == Delays.NONE) {
            return Optional.empty();
        }
        return IntStream.rangeClosed(1, RESTART_SCHEDULES).takeWhile(_ -> !attempts.isOver())
                .mapToObj(failing.nonPreemptive()::withLaterVariant)
                .filter(other -> attempts.fails(other.withRandomDelays()))
                .limit(MAX_RESTARTS).map(other -> other.withDelays(attempts.delaysOf(other.withRandomDelays())))
                .filter(attempts::fails).flatMap(other -> cutTail(other, attempts).stream())
                .map(other -> DelayIsolation.decisiveStop(other, attempts).orElse(other))
                .filter(other -> other.size() < failing.size()).findFirst();
    }
}
