package dev.detsim.core.world.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** The resources outside the simulation that are closed after a run. */
public final class RealResources {
    private final Deque<AutoCloseable> open = new ArrayDeque<>();

    /** Creates an empty set. */
    public RealResources() {
    }

    /** Adds a resource. Only the world's running thread calls this. */
    public void add(AutoCloseable resource) {
        open.push(resource);
    }

    /** Closes all resources, the latest first. Returns {@code failure}, or else the first error in closing; other errors are suppressed in it. */
    public @Nullable Throwable close(@Nullable Throwable failure) {
        Throwable first = failure;
        while (!open.isEmpty()) {
            try {
                open.pop().close();
            } catch (Throwable e) {
                if (first == null) {
                    first = e;
                } else if (first != e) {
                    first.addSuppressed(e);
                }
            }
        }
        return first;
    }
}
