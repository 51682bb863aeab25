package java.lang;

import java.util.function.Consumer;

/**
 * The hooks that stop a killed thread from having any effect that others could see. It unwinds, so that monitors and
 * the locks of the JDK are released. The handlers of the program are skipped, and so are those of the JDK that would
 * tell the program of its end.
 */
public final class DetsimKillHooks {
    private DetsimKillHooks() {
    }

    /** Whether the calling thread was killed; not in real mode, where the JVM does its own work. */
    public static boolean isDying() {
        if (DetsimMode.active == 0 || !(Thread.currentCarrierThread() instanceof DetsimCarrier c)) {
            return false;
        }
        return c.inside != null && c.current != null && c.current.dead;
    }

    /**
     * Called where an exception handler of the program begins: a killed thread goes on to the next handler. Some compilers also jump there
     * with an ordinary value.
     */
    public static void pass(Object caught) {
        if (isDying() && caught instanceof Throwable thrown) {
            DetsimKillHooks.<RuntimeException>goOn(thrown);
        }
        DetsimOverflowHooks.caught(caught);
        if (DetsimMode.active != 0 && Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null
                && c.current != null) {
            Consumer<Throwable> observer = c.current.world.onCaught;
            if (observer != null && caught instanceof Throwable thrown) {
                observer.accept(thrown);
            }
            Runnable listener = c.current.onHandler;
            if (listener != null) {
                listener.run();
            }
        }
    }

    /** Throws here what no caller declares: a caller that threw it would have to cast it, and fail. */
    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void goOn(Throwable caught) throws E {
        throw (E) caught;
    }

    /** Ends the calling thread if it was killed. */
    static void endIfDying() {
        if (isDying()) {
            throw DetsimWorld.current().deathOf(DetsimCarrier.current().current);
        }
    }

    /** Head of {@code Object.wait}. */
    public static void waiting(Object monitor, long millis) {
        endIfDying();
    }

    /**
     * The constructor of {@code IllegalMonitorStateException}. A kill ends {@code Condition.await} without the lock, so the {@code finally}
     * block around it fails. That exception must not replace the kill: the JDK and shared classes, such as JUnit's, would handle it.
     */
    public static void lacksLock(Object exception) {
        endIfDying();
    }

    /** The same with a message, as for a read lock. */
    public static void lacksReadLock(Object exception, String message) {
        endIfDying();
    }

    /** {@code CompletableFuture.postComplete}: what depends on the future is not run. */
    public static boolean tellsNobody(Object future) {
        return isDying();
    }

    /** {@code FutureTask.setException}: a death is no exception of the program. */
    public static boolean isNoException(Object task, Throwable death) {
        return isDying();
    }

    /** {@code CompletableFuture.completeThrowable}: a killed process completes nothing. */
    public static boolean staysOpen(Object future, Throwable death) {
        return false;
    }
}
