package dev.detsim.runner.finding;

import dev.detsim.RunResult;
import dev.detsim.core.trace.CauseChain;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Recursion;
import dev.detsim.runner.common.Plain;
import java.util.Optional;

/** The line of a report that names a stack overflow, which the program may have swallowed. */
public final class OverflowNotice {
    private OverflowNotice() {
    }

    /** Returns the line for a run; empty if no stack overflowed. */
    public static Optional<String> of(RunResult run) {
        return run.counters().keySet().stream().filter(name -> name.startsWith(CounterNames.STACK_OVERFLOW))
                .map(name -> name.substring(CounterNames.STACK_OVERFLOW.length())).findFirst()
                .or(() -> run.failure().flatMap(OverflowNotice::amongCauses))
                .map(method -> fact(method) + ", so a replay may diverge");
    }

    /** Returns the line for an overflow in this method, for a summary. */
    public static String fact(String method) {
        return "StackOverflowError in " + Plain.line(method) + ": its depth depends on the JIT compiler";
    }

    private static Optional<String> amongCauses(Throwable failure) {
        return CauseChain.of(failure)
                .filter(StackOverflowError.class::isInstance).findFirst().flatMap(Recursion::methodOf);
    }
}
