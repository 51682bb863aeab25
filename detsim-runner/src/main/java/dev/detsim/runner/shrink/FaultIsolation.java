package dev.detsim.runner.shrink;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Strike;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The passes that try the last faults alone. Other faults may be needed only because they shift the moment that the last one hits. */
final class FaultIsolation {
    /** Number of equal steps into which the time before the last fault is divided, to try that fault earlier. */
    private static final int TIME_STEPS = 16;

    private FaultIsolation() {
    }

    /** Tries the last fault, or the last two, without delays. The fault is named by the call that it precedes, which does not move. */
    static Optional<Trigger> lastFaults(Trigger failing, Attempts attempts) {
        var faults = failing.faults();
        if (faults.isEmpty() || faults.size() + failing.delays().size() == 1) {
            return Optional.empty();
        }
        var last = byPlace(failing, faults.getLast(), attempts);
        var candidates = new ArrayList<>(List.of(List.of(last)));
        last.place().ifPresent(place -> candidates.add(List.of(last.before(place.at(1), last.duration()))));
        if (faults.size() > 1) {
            candidates.add(List.of(faults.get(faults.size() - 2), last));
        }
        return attempts.firstFailing(candidates.stream().map(failing.withDelays(List.of())::withFaults));
    }

    /** Tries the last fault at earlier times. The other faults may only slow the workload down, so that the last one meets it. */
    static Optional<Trigger> earlier(Trigger failing, Attempts attempts) {
        var faults = failing.faults();
        if (faults.size() < 2 || !faults.getLast().isTimed()) {
            return Optional.empty();
        }
        var last = faults.getLast();
        return attempts.firstFailing(IntStream.range(1, TIME_STEPS)
                .mapToObj(step -> last.movedTo(last.at() - last.at() / TIME_STEPS * step))
                .map(earlier -> failing.withFaults(List.of(earlier))));
    }

    private static FaultEvent byPlace(Trigger failing, FaultEvent fault, Attempts attempts) {
        return fault.effect() == 0 || attempts.isOver() ? fault
                : byPlace(fault, attempts.recording(failing.toPlan()).map(Recording::strikes).orElse(List.of()));
    }

    /** Returns a fault as named by the call that it preceded, or itself if it was injected at a time. */
    static FaultEvent byPlace(FaultEvent fault, List<Strike> strikes) {
        return strikes.stream().filter(strike -> strike.listed().equals(fault)).findFirst()
                .map(strike -> (FaultEvent) strike.byPlace()).orElse(fault);
    }
}
