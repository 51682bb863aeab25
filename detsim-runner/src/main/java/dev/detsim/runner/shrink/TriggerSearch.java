package dev.detsim.runner.shrink;

import dev.detsim.core.trace.Disturbance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Searches for a small trigger of a failure. The result always fails, though perhaps under another variant of the seed's schedule. */
final class TriggerSearch {
    /** With more delays than this, isolating one is faster than removing the others. */
    private static final int MANY_DELAYS = 12;
    /** A trigger of this size is not worth retries. */
    private static final int SMALL = 2;
    /** With faults, delays are less likely to be the cause, so fewer of their sites are tried. */
    private static final int FEW_SUSPECTS = 8;
    private static final int MORE_SUSPECTS = 24;
    private static final int ALL_SUSPECTS = 100;
    private static final int NEW_SEARCHES = 500;
    private static final int RESTARTS = 4;
    private static final int RUNS_PER_RESTART = 50;
    /** Removing a part changes all that follows, so a smaller trigger may fail only under other schedules. These many are tried. */
    private static final List<Integer> RETRIES = List.of(3, 8, 24);

    private final Attempts attempts;
    private final DelayIsolator isolator;

    TriggerSearch(Attempts attempts) {
        this.attempts = attempts;
        isolator = new DelayIsolator(attempts);
    }

    /** Returns a trigger from which no single part can be removed, unless the time has run out. */
    Trigger minimize(Trigger failing) {
        return shrink(withFewDelays(failing));
    }

    private Trigger shrink(Trigger failing) {
        var smallest = fewest(failing, 1);
        if (smallest.faults().size() > 1) {
            smallest =
                    new FaultIsolator(attempts).lastFaultEarlier(smallest).map(one -> fewest(one, 1)).orElse(smallest);
        }
        for (int schedules : RETRIES) {
            if (Part.injected(smallest.parts(), Disturbance.class).count() > SMALL) {
                smallest = fewest(new DelayMerger(attempts).merge(smallest), schedules);
            }
        }
        return smallest;
    }

    /**
     * Minimizes a trigger whose runs are cheap. If no single delay explains the failure, the many delays of a late failure all shift each other's
     * timing, and hardly any can be removed. Another schedule that fails earlier is then a better start.
     */
    Trigger minimizeCheap(Trigger failing) {
        var start = withFewDelays(failing);
        for (int search = 0; search < RESTARTS && start.delays().size() > MANY_DELAYS; search++) {
            int delays = start.delays().size();
            start = isolator.searchAgain(failing.struckBy(List.of()), search * RUNS_PER_RESTART, RUNS_PER_RESTART)
                    .filter(other -> other.delays().size() < delays).orElse(start);
        }
        return shrink(start);
    }

    private Trigger withFewDelays(Trigger failing) {
        if (failing.delays().size() <= MANY_DELAYS) {
            return failing;
        }
        var faults = new FaultIsolator(attempts);
        return attempts.failingVariant(failing.delayedBy(List.of()), failing.hasFaults() ? 2 : 1).orElseGet(() -> {
            var fewerFaults = faults.withoutLateFaults(failing);
            return faults.isolate(fewerFaults).orElseGet(() -> {
                var early = isolator.withoutLateDelays(fewerFaults);
                return isolator.isolate(early, early.hasFaults() ? FEW_SUSPECTS : MORE_SUSPECTS).orElse(early);
            });
        });
    }

    /** Returns a trigger whose delays alone make the threads interleave, for a failure that so far needs random preemptions. */
    Optional<Trigger> explain(Trigger original, Trigger smallest) {
        return isolator.isolate(smallest, FEW_SUSPECTS)
                .or(() -> isolator.searchAgain(smallest, 0, NEW_SEARCHES).map(this::minimize))
                .or(() -> isolator.isolate(smallest.delayedBy(original.delays()), ALL_SUSPECTS));
    }

    /** Removes parts, and tries each candidate under so many schedules. Equal parts are kept or removed together. */
    Trigger fewest(Trigger failing, int schedules) {
        var found = new ArrayList<>(List.of(failing));
        FewestParts.of(failing.parts().stream().distinct().toList(), some -> {
            var kept = new HashSet<>(some);
            var candidate = found.getLast().with(failing.parts().stream().filter(kept::contains).toList());
            return attempts.failingVariant(candidate, schedules).map(found::add).isPresent();
        });
        return found.getLast();
    }
}
