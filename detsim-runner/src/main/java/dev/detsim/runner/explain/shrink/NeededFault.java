package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.FaultEvent;
import java.util.Optional;

/**
 * A fault that is part of the minimal trigger.
 *
 * @param event      the fault
 * @param beforeCall the program's call that the fault preceded, such as {@code rename b.new -> b at …}; empty if it was injected at a time
 */
public record NeededFault(FaultEvent event, Optional<String> beforeCall) {
    /** Returns the fault's line in a plan without its keyword, as the JSON report lists it. */
    public String planText() {
        return event.line().substring("fault ".length());
    }
}
