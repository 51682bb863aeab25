package dev.detsim.net.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.process.RealMode;
import dev.detsim.core.trace.ScriptedCounters;
import java.util.Optional;

/**
 * A call with which a test asks for a fault, and the counters by which a sweep finds faults that never meet any traffic. The counters are
 * named after the line of the call, because its nodes and ports may differ between seeds.
 */
public final class ScriptedCall {
    private final DriverContext context;
    private final String name;

    private ScriptedCall(DriverContext context, String name) {
        this.context = context;
        this.name = name;
    }

    /** Counts the current call of the method {@code verb}. Returns nothing if detsim has made it, for a random fault or a workload. */
    public static Optional<ScriptedCall> current(DriverContext context, String verb) {
        Optional<String> name = RealMode.get(() -> StackWalker.getInstance()
                .walk(frames -> frames.dropWhile(ScriptedCall::isOwn).findFirst())
                .filter(frame -> !frame.getClassName().startsWith("dev.detsim.core.")
                        && !DetsimOrigin.isWorkload(frame.getClassName()))
                .map(frame -> verb + " at " + location(frame)));
        name.ifPresent(own -> context.count(ScriptedCounters.CALLS + own, 1));
        return name.map(own -> new ScriptedCall(context, own));
    }

    private static boolean isOwn(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("dev.detsim.net.")
                || frame.getClassName().equals(RealMode.class.getName());
    }

    private static String location(StackWalker.StackFrame frame) {
        return frame.getFileName() == null || frame.getLineNumber() < 0
                ? frame.getClassName() + "." + frame.getMethodName()
                : frame.getFileName() + ":" + frame.getLineNumber();
    }

    /** Returns the verb and the location. */
    public String name() {
        return name;
    }

    /** Notes that the fault has met traffic. */
    public void met() {
        context.count(ScriptedCounters.MET + name, 1);
    }

    /** Notes why more seeds would not make the fault meet traffic, or takes that back. */
    public void futile(String reason, boolean isFutile) {
        context.count(ScriptedCounters.futile(name) + reason, isFutile ? 1 : -1);
    }
}
