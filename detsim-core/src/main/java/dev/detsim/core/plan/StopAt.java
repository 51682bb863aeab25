package dev.detsim.core.plan;

import dev.detsim.core.trace.Durations;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * When a run is to wait for a debugger: at the first thread that goes on at this step or later, or at this time or later.
 *
 * @param text  as it was written
 * @param step  the step; the last there could be if it is a time
 * @param nanos virtual time; the last there could be if it is a step
 * @param port  where the JVM of the run will listen
 */
public record StopAt(String text, long step, long nanos, int port) {
    /** What the text of one looks like. */
    public static final String EXPECTED =
            "a step such as 1207, or a virtual time such as 250ms, 1.25s, 2m or 1h";
    private static final Pattern STEP = Pattern.compile("[1-9]\\d{0,17}");

    /** The one that a text says; empty if it says none. */
    public static Optional<StopAt> parse(String text) {
        if (STEP.matcher(text).matches()) {
            return Optional.of(new StopAt("step " + text, Long.parseLong(text), Long.MAX_VALUE, 0));
        }
        return Durations.parse(text).map(time -> new StopAt(text, Long.MAX_VALUE, time.toNanos(), 0));
    }

    /** The same in a JVM that listens at this port. */
    public StopAt listening(int at) {
        return new StopAt(text, step, nanos, at);
    }
}
