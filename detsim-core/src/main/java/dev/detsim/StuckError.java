package dev.detsim;

import dev.detsim.core.trace.Durations;
import java.time.Duration;

/** A thread of a world worked or waited too long without reaching a scheduling point, or the heap was full; its world was ended. */
public final class StuckError extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** With what the thread did all the while, and its stack. */
    public StuckError(Duration watchdog, String how, String thread) {
        super("a thread is stuck: it reached no scheduling point in " + Durations.text(watchdog.toNanos()) + " of "
                + how
                + "\nLook for a loop that never blocks, or a wait for something outside the simulation. If the code"
                + " is only slow, raise -Ddetsim.watchdog.\nStuck thread: " + thread);
    }

    /** For a world that has made no progress because the JVM was collecting garbage, or that was cut off. */
    public StuckError(String advice) {
        super(advice);
    }
}
