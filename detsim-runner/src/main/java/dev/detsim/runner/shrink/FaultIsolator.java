package dev.detsim.runner.shrink;

import dev.detsim.core.plan.FaultEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Finds a fault that must hit one short moment, such as a crash between two calls. Removing any earlier event moves that moment, so the fault
 * is named by the call that it precedes instead of by its time.
 */
record FaultIsolator(Attempts attempts) {
    private static final int EARLIER_TIMES = 16;

    /** Removes the faults that come after the cause. */
    Trigger withoutLateFaults(Trigger failing) {
        return failing.struckBy(attempts.shortestPrefix(failing.faults(), failing::struckBy));
    }

    /** Returns a failing trigger with only the last fault, or the last two, and without delays. */
    Optional<Trigger> isolate(Trigger failing) {
        var faults = failing.faults();
        if (faults.isEmpty()) {
            return Optional.empty();
        }
        var last = byPlace(failing, faults.getLast());
        var candidates = new ArrayList<>(List.of(List.of(last)));
        last.place().ifPresent(place -> candidates.add(List.of(last.before(place.at(1), last.duration()))));
        if (faults.size() > 1) {
            candidates.add(List.of(faults.get(faults.size() - 2), last));
        }
        return candidates.stream().distinct().map(failing.delayedBy(List.of())::struckBy).filter(attempts::fails)
                .findFirst();
    }

    /**
     * Returns a failing trigger with only the last fault, at an earlier time. Other faults and operations may be needed only because they slow
     * the workload down, so that the last fault meets it.
     */
    Optional<Trigger> lastFaultEarlier(Trigger failing) {
        return failing.faults().reversed().stream().limit(1).filter(last -> last.place().isEmpty())
                .flatMap(last -> IntStream.range(1, EARLIER_TIMES).mapToObj(step -> new FaultEvent(last.kind(),
                        last.at() - last.at() / EARLIER_TIMES * step, last.duration(), last.targets(), last.strength(),
                        last.effect())))
                .map(earlier -> failing.struckBy(List.of(earlier))).filter(attempts::fails).findFirst();
    }

    /** Returns the fault itself if it was injected at a time. */
    private FaultEvent byPlace(Trigger failing, FaultEvent fault) {
        return fault.effect() == 0 ? fault
                : attempts.recording(failing.toPlan()).stream().flatMap(recording -> recording.strikes().stream())
                        .filter(strike -> strike.listed().equals(fault)).map(strike -> (FaultEvent) strike.byPlace())
                        .findFirst().orElse(fault);
    }
}
