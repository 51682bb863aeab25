package java.lang;

/**
 * Hooks at the end of tasks and threads. Another thread can see the last action of a task before it sees that the task is done, so there is
 * a scheduling point in between, in the worlds that have points in plain memory.
 */
public final class DetsimCompletionHooks {
    private static final int SITE = "completion".hashCode() << 1;
    private static final int START_SITE = "start".hashCode() << 1;

    private DetsimCompletionHooks() {
    }

    /** Called before a future gets its result. */
    public static void completes(Object future) {
        taskEnds();
    }

    /** Called after a task of a thread pool has returned, while its worker still counts as active. */
    public static void taskEnds() {
        DetsimCallPoints.rare(SITE);
    }

    /** Called before a virtual thread becomes alive. The start of a platform thread is a point in all worlds. */
    public static void virtualThreadStarts(Object vehicle) {
        DetsimContinuation started =
                DetsimMode.inWorld() ? DetsimVirtualThreads.get().continuationOf((Thread) vehicle) : null;
        if (started != null && started.facade() == null) {
            DetsimCallPoints.rare(START_SITE);
        }
    }

    /** Called before a virtual thread terminates. */
    public static void virtualThreadEnds() {
        DetsimContinuation thread = DetsimCarrier.running();
        if (thread != null && thread.facade() == null) {
            threadEnds(thread);
        }
    }

    /** The run is already over when the test's own thread ends. */
    static void threadEnds(DetsimContinuation thread) {
        if (thread.world.hasPlainPoints && thread.number > 0) {
            DetsimCallPoints.accessWithoutDying(SITE);
        }
        if (thread.dead) {
            thread.view.locks.releaseAll(thread.visible());
        }
    }
}
