package java.lang;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The hooks in polling loops, which only another thread or the clock can end. They only count: the world reads the counts at the thread's next
 * scheduling point. Each hook takes a number that identifies its loop.
 */
public final class DetsimPollingLoops {
    private DetsimPollingLoops() {
    }

    /** Called at the start of each iteration but the first. */
    @ForceInline
    public static void repeats(int loop) {
        if (DetsimMode.active != 0) {
            count(loop);
        }
    }

    /** Called where execution continues after the loop. Other paths can lead there too. */
    @ForceInline
    public static void leaves(int loop) {
        if (DetsimMode.active != 0) {
            end(loop);
        }
    }

    @DontInline
    private static void count(int loop) {
        if (Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null
                && !c.current.isInSharedInitializer()) {
            c.current.loop = c.current.loop == 0 ? loop : c.current.loop;
            c.current.loopIterations++;
        }
    }

    @DontInline
    private static void end(int loop) {
        if (Thread.currentCarrierThread() instanceof DetsimCarrier c && c.inside != null && c.current != null
                && c.current.loop == loop && !c.current.isInSharedInitializer()) {
            c.current.loop = 0;
            c.current.loopIterations = 0;
            c.current.hasLeftLoop = true;
        }
    }
}
