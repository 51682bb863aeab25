package dev.detsim.runner.explain.shrink;

import dev.detsim.FaultKind;
import dev.detsim.RunResult;
import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.DeviceCall;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.TraceEvent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Moves the last fault of a trigger earlier and later, from call to call, until the failure disappears. Outcomes are not monotone, so the
 * result is one window, and there may be others.
 *
 * @param calls the calls of the fault's targets in the run without that fault
 */
record WindowSearch(Trigger minimal, List<DeviceCall> calls, boolean isByNumber, Attempts attempts) {
    /** Number of calls on each side that are tried one by one, before the distance doubles. */
    private static final int SINGLE_STEPS = 6;

    /** Returns the window of the last fault in the recorded run of a trigger; empty if it has no limit, or there is no time. */
    static Optional<FaultWindow> of(Trigger minimal, RunResult run, Attempts attempts) {
        var fault = minimal.faults().getLast();
        if (fault.ofCall().isPresent()) {
            return Optional.empty(); // It belongs to one call.
        }
        long time = timeOf(fault, run);
        var all = attempts.calls(replacing(minimal, List.of()), new DeviceCall.Query(fault.targets(), time));

        // A fault that the end of all faults cuts short is another fault.
        long end = all.stream().filter(call -> call.operation() == Operation.END).mapToLong(DeviceCall::nanos).max()
                .orElse(Long.MAX_VALUE);
        var telling = all.stream()
                .filter(call -> !call.what().isEmpty() && call.nanos() <= Math.max(time, end - fault.duration()))
                .toList();
        return Stream
                .of(new WindowSearch(minimal, suitable(all, fault), true, attempts),
                        new WindowSearch(minimal, telling, false, attempts))
                .flatMap(search -> search.start(time).map(search::around).stream()).findFirst()
                .filter(window -> !window.outside().isEmpty());
    }

    /** A fault that waits for a call has no time of its own. */
    static long timeOf(FaultEvent fault, RunResult run) {
        var times = run.events().stream().filter(TraceEvent::isFault).mapToLong(TraceEvent::nanos);
        return fault.isTimed() && fault.effect() == 0 ? fault.at()
                : (fault.isTimed() ? times.filter(time -> time >= fault.at()).min() : times.max()).orElse(fault.at());
    }

    /** Returns the plan of a trigger with other faults in place of its last one. */
    static RunPlan replacing(Trigger trigger, List<FaultEvent> last) {
        return trigger.withFaults(
                Stream.concat(trigger.faults().stream().limit(trigger.faults().size() - 1L), last.stream()).toList())
                .toPlan();
    }

    /** Returns the index of a call near the fault's own moment, before which it also causes the failure. */
    private Optional<Integer> start(long time) {
        int operation = fault().operation();
        int next = (int) calls.stream()
                .takeWhile(call -> operation > 0 ? call.number() < operation : call.nanos() < time).count();
        return Stream.of(next, next + 1, next - 1).filter(index -> index >= 0 && index < calls.size() && fails(index))
                .findFirst();
    }

    private FaultWindow around(int start) {
        var tooLate = attempts.within(0.5, () -> limit(start, 1, calls.size() - 1 - start));
        var tooEarly = limit(start, -1, start);
        return new FaultWindow(fault(), tooEarly.map(calls::get), tooLate.map(index -> calls.get(index - 1)),
                Stream.concat(tooLate.stream(), tooEarly.stream()).map(this::before).toList());
    }

    /** Returns the index of the nearest call in one direction before which the fault no longer causes the failure. */
    private Optional<Integer> limit(int start, int direction, int farthest) {
        long refusals = attempts.refusals();
        for (int failing = 0; failing < farthest;) {
            int next = Math.min(farthest, failing < SINGLE_STEPS ? failing + 1 : 2 * failing);
            if (!fails(start + direction * next)) {
                int distance = (int) Attempts.bisect(failing, next, middle -> !fails(start + direction * (int) middle));
                return Optional.of(start + direction * distance).filter(_ -> attempts.refusals() == refusals);
            }
            failing = next;
        }
        return Optional.empty();
    }

    /** What a power failure loses depends on its moment, so it also gets the state that loses the most. */
    private boolean fails(int index) {
        var plan = before(index);
        return attempts.fails(plan) || (fault().kind() == FaultKind.POWER_OFF && minimal.faults().size() == 1
                && attempts.fails(plan.with(plan.settings().with(PlanSettings.Option.DISKSTATES, "0"))));
    }

    private RunPlan before(int index) {
        var fault = fault();
        var call = calls.get(index);
        return replacing(minimal, List.of(isByNumber
                ? before(call, fault)
                : fault.before(0)
                        .movedTo(index == 0 ? call.nanos() : (calls.get(index - 1).nanos() + call.nanos()) / 2)));
    }

    /** Returns a fault of one node, moved before a call. */
    static FaultEvent before(DeviceCall call, FaultEvent fault) {
        return FaultEvent.beforeOperation(fault.kind(), fault.targets().getFirst(), call.number(), fault.duration())
                .withStrength(fault.strength());
    }

    /** Returns the calls before which a fault can be injected. */
    static List<DeviceCall> suitable(List<DeviceCall> calls, FaultEvent fault) {
        return calls.stream()
                .filter(call -> fault.targets().size() == 1 && fault.suits(call.operation()))
                .toList();
    }

    private FaultEvent fault() {
        return minimal.faults().getLast();
    }
}
