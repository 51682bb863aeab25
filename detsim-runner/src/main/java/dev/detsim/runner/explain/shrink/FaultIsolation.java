package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.DeviceCall;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.Strike;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The passes that try the last faults alone. Other faults may be needed only because they shift the moment that the last one hits. */
final class FaultIsolation {
    /** Number of equal steps into which the time before the last fault is divided, to try that fault earlier. */
    private static final int TIME_STEPS = 16;
    /** Number of calls before which the last fault is tried alone. */
    private static final int FIRST_CALLS = 6;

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
        // A long steady delay may be needed only to keep a workload running until the outage at its end.
        var inPlaceOfDelay = faults.stream().filter(fault -> fault.steady().isPresent() && fault.end() == last.end()
                && fault.at() < last.at()).map(delay -> last.movedTo(delay.at()));
        return attempts.firstFailing(Stream.concat(inPlaceOfDelay, IntStream.range(1, TIME_STEPS)
                .mapToObj(step -> last.movedTo(last.at() - last.at() / TIME_STEPS * step)))
                .map(earlier -> failing.withFaults(List.of(earlier))));
    }

    /**
     * Tries the last fault alone, at the first calls from the code that it has interrupted. All other parts may be needed only to make the
     * program reach that code at the time of the fault.
     */
    static Optional<Trigger> atFirstCalls(Trigger failing, Attempts attempts) {
        if (failing.faults().isEmpty()
                || failing.faults().size() + failing.delays().size() + failing.operations().size() / 2 == 1) {
            return Optional.empty();
        }
        var fault = failing.faults().getLast();
        if (fault.targets().size() > 1
                || Stream.of(Operation.values()).noneMatch(fault::suits)) {
            return Optional.empty();
        }
        return attempts.result(failing.toPlan()).flatMap(run -> {
            long time = WindowSearch.timeOf(fault, run);
            var calls = calls(WindowSearch.replacing(failing, List.of()), fault, time, attempts);
            long next = calls.stream().filter(call -> call.nanos() < time).count();
            var sites = calls.stream().skip(Math.max(0, next - 1)).limit(2).map(FaultIsolation::site).toList();
            var bare = failing.withDelays(List.of()).withFaults(List.of());
            var suspects = bare.withOperations(run.recording().evidence().suspects());
            return attempts.firstFailing(Stream
                    .of(bare.withOperations(suspects.operations().reversed().stream().limit(1).toList()), suspects,
                            bare)
                    .distinct()
                    .flatMap(few -> calls(few.toPlan(), fault, 0, attempts).stream()
                            .filter(call -> sites.contains(site(call)))
                            .limit(FIRST_CALLS)
                            .map(call -> few.withFaults(List.of(WindowSearch.before(call, fault))))));
        });
    }

    private static List<DeviceCall> calls(RunPlan plan, FaultEvent fault, long time, Attempts attempts) {
        return WindowSearch.suitable(attempts.calls(plan, new DeviceCall.Query(fault.targets(), time)), fault);
    }

    private static List<Object> site(DeviceCall call) {
        return List.of(call.operation(), call.stack().frames());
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
