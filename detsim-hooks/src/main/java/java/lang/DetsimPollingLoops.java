package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The hooks in polling loops, which only another thread or the clock can end. They only count: the world reads the counts at the thread's next
 * scheduling point. Each hook takes a number that identifies its loop.
 */
public final class DetsimPollingLoops {
    /**
     * The number of running threads whose work {@link DetsimIterationCost} is counting, and of worlds that
     * {@linkplain DetsimWorld#watchOtherThreads watch their threads}. The array allows atomic updates.
     */
    private static final int[] LISTENERS = {0};

    /** The prices of a call or a loop body, and of an exception with its stack trace, in nanoseconds. */
    private static final int BLOCK_NANOS = 1;
    private static final int EXCEPTION_NANOS = 2_000;

    private DetsimPollingLoops() {
    }

    /** Turns the hooks at entries, loop bodies and handlers on for one more listener, or for one less. */
    static void listen(boolean isOn) {
        Unsafe.getUnsafe().getAndAddInt(LISTENERS, Unsafe.ARRAY_INT_BASE_OFFSET, isOn ? 1 : -1);
    }

    /** Called at the start of each iteration but the first. */
    @ForceInline
    public static void repeats(int loop) {
        if (DetsimMode.active != 0) {
            count(loop);
        }
    }

    /** Called before each jump back in a retry loop that does not count as polling. */
    @ForceInline
    public static void retries(int loop) {
        if (DetsimMode.active != 0) {
            countRetry(loop);
        }
    }

    /** Called where execution continues after the loop. Other paths can lead there too. */
    @ForceInline
    public static void leaves(int loop) {
        if (DetsimMode.active != 0) {
            end(loop);
        }
    }

    /** Like {@link #repeats}, in a shared library. Only the first run may execute such a loop, so it counts only if it reads the clock. */
    public static void repeatsShared(int loop) {
        DetsimContinuation thread = observed();
        if (thread != null) {
            thread.iterationCost.sharedLoop = loop;
        }
    }

    /** Like {@link #leaves}, in a shared library. */
    public static void leavesShared(int loop) {
        DetsimContinuation thread = observed();
        if (thread != null && thread.iterationCost.leavesShared(loop)) {
            thread.hasLeftLoop = true;
        }
    }

    /** Called at the start of a method that the race detector would check. */
    @ForceInline
    public static void enters() {
        if (LISTENERS[0] != 0) {
            noteEntry();
        }
    }

    @DontInline
    private static void noteEntry() {
        addWork(BLOCK_NANOS);
        DetsimContinuation thread = observed();
        if (thread != null && thread.number != 0 && thread.world.isWatching) {
            thread.world.hasCheckedCodeInOtherThread = true;
            thread.world.watchOtherThreads(false);
        }
    }

    /** Called at the start of another method, or of the body of any loop. */
    @ForceInline
    public static void works() {
        if (LISTENERS[0] != 0) {
            addWork(BLOCK_NANOS);
        }
    }

    /** Called at the start of a {@code catch} block. Constructors cannot count, because the JDK creates some exceptions only in the first run. */
    @ForceInline
    public static void catches() {
        if (LISTENERS[0] != 0) {
            addWork(EXCEPTION_NANOS);
        }
    }

    @DontInline
    private static void addWork(int nanos) {
        DetsimContinuation thread = observed();
        if (thread != null) {
            thread.iterationCost.work += nanos;
        }
    }

    @ForceInline
    private static @Nullable DetsimContinuation observed() {
        return Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null
                && !c.current.isInSharedInitializer() && !c.current.isInFreeCall ? c.current : null;
    }

    @DontInline
    private static void count(int loop) {
        DetsimContinuation thread = observed();
        if (thread != null) {
            thread.loop = thread.loop == 0 ? loop : thread.loop;
            thread.loopIterations++;
            thread.iterationCost.repeats(loop);
            countRetry(thread, loop);
        }
    }

    @DontInline
    private static void countRetry(int loop) {
        DetsimContinuation thread = observed();
        if (thread != null) {
            countRetry(thread, loop);
        }
    }

    private static void countRetry(DetsimContinuation thread, int loop) {
        if (!thread.isPeeking) {
            thread.retries.repeats(loop, thread.granted - thread.accesses);
        }
    }

    @DontInline
    private static void end(int loop) {
        DetsimContinuation thread = observed();
        if (thread == null) {
            return;
        }
        thread.iterationCost.leaves(loop);
        thread.retries.leaves(loop);
        if (thread.loop == loop) {
            thread.loop = 0;
            thread.loopIterations = 0;
            thread.hasLeftLoop = true;
        }
    }
}
