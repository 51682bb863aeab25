package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.trace.DeviceCall;
import java.util.List;
import java.util.Optional;

/**
 * The moments between which a fault causes a failure.
 *
 * @param after   the call that must precede the fault; empty if the search has found no earlier limit
 * @param before  the call that the fault must precede; empty if it has found no later limit
 * @param outside the plans in which the fault lies just outside the window, the later one first
 */
public record FaultWindow(FaultEvent fault, Optional<DeviceCall> after, Optional<DeviceCall> before,
        List<RunPlan> outside) {
}
