package dev.detsim.runner.sweep;

import dev.detsim.RunResult;
import dev.detsim.core.trace.Recording;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The failure of a seed whose JVM ended before it, so that nothing is known of the run. It fails the sweep, but does
 * not end it.
 */
public final class LostSeed extends AssertionError {
    private static final long serialVersionUID = 1L;

    /** With how the JVM ended. */
    public LostSeed(String how) {
        super(how);
        setStackTrace(new StackTraceElement[0]);
    }

    @Override
    public String toString() {
        return getMessage();
    }

    /** The result of such a seed. */
    public static RunResult result(long seed, String how) {
        return new RunResult(seed, Optional.of(new LostSeed(how)), 0, 0, 0, Recording.NONE, new TreeMap<>(), List.of(),
                Map.of());
    }

    /** Whether this is the result of one. */
    public static boolean is(RunResult result) {
        return FailureKind.LOST.ended(result);
    }
}
