package java.lang;

import dev.detsim.hooks.Nullable;

/**
 * The hooks of exceptions, which a traced run records for the causal chain of a failure. Any run keeps its latest assertion errors. Wrappers of
 * other exceptions are left out.
 */
public final class DetsimThrowableHooks {
    private DetsimThrowableHooks() {
    }

    /** Exit of the constructor without arguments. */
    public static void created(Throwable thrown) {
        createdWithMessage(thrown, null);
    }

    /** Exit of the constructor with a message. */
    public static void createdWithMessage(Throwable thrown, @Nullable String message) {
        if (thrown instanceof AssertionError error) {
            DetsimWorld world = DetsimWorld.current();
            if (world != null) {
                world.assertions.add(error);
            }
        }
        DetsimContinuation thread = DetsimWrites.watching == 0 ? null : DetsimWrites.writer();
        if (thread != null) {
            thread.world.writes.throwing(thread, thrown, message);
        }
    }

    /** Exit of the constructor with a message and a cause. */
    public static void createdWithCause(Throwable thrown, @Nullable String message, @Nullable Throwable cause) {
        if (cause == null) {
            createdWithMessage(thrown, message);
        }
    }
}
