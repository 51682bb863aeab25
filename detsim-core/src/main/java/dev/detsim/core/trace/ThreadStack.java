package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * The stack of a thread at one moment of a run.
 *
 * @param jdkCall the JDK method that the innermost frame calls, such as {@code ReentrantLock.lock}
 * @param frames  the frames outside the JDK, the innermost first, without lock wrappers
 */
public record ThreadStack(String node, String thread, long step, Optional<String> jdkCall,
        List<StackTraceElement> frames) {
    /** Returns the node and the thread, as {@link TraceEvent#place} does. */
    public String place() {
        return node + "/" + thread;
    }
}
