package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.function.IntFunction;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.Continuation;
import jdk.internal.vm.StackChunk;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Hidden;
import jdk.internal.vm.annotation.Stable;

/**
 * Limits the stack of a simulated thread, and keeps overflows out of the simulator's own code, which runs on that stack.
 *
 * <p>A thread switch moves the frames to the heap, and the VM brings them back only as methods return. The VM's limit therefore misses a
 * recursion that is switched out now and then. This class measures the frames on the heap. Near the limit it measures before each access, so the
 * first access at a new depth throws: a call of {@code lock}, and not the {@code unlock} that follows it.
 *
 * <p>To be measured, the thread <em>spills</em> its frames: it yields, and resumes within the same step. The simulator is protected by probes,
 * which overflow in its place before it changes any state. All sizes are in bytes.
 *
 * <p>A thread that was switched out during a recursion can use about twice its stack size. Near the limit, the first
 * use of a lambda or proxy can throw {@link InternalError}, and the calls that the agent adds to a {@code finally}
 * block can overflow again.
 */
public final class DetsimStack {
    /** The free stack that an operation of the simulator needs, including the classes that it loads. */
    private static final int RESERVE = 24 << 10;
    /** The free stack that the agent needs to rewrite a class. After a start from its cache, it first loads its rewriter, which can take 40 KB. */
    private static final int REWRITER_RESERVE = 80 << 10;
    /** The free stack that the agent needs to leave a class as it is, or to get a JDK class from its cache or from another thread. */
    private static final int LOADER_RESERVE = 16 << 10;
    /** The free stack that a few calls need, such as those that enter and leave real mode. */
    private static final int SMALL_RESERVE = 4 << 10;

    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long TAIL = U.objectFieldOffset(Continuation.class, "tail");
    private static final long SP = U.objectFieldOffset(StackChunk.class, "sp");
    private static final long BOTTOM = U.objectFieldOffset(StackChunk.class, "bottom");
    /** The distance from the limit at which measuring begins. It includes the VM's guard pages. */
    private static final int WATCHED = 256 << 10;
    /** The excess from which a call throws even though it may be in the middle of an operation. */
    private static final int GRACE = 2 * RESERVE;
    /** On a real JVM, a virtual thread gets a whole new stack after each wait, until the heap is full. Here it gets this many. */
    private static final int VIRTUAL_STACKS = 64;
    /** A long chain of chunks is measured again when it may have grown by this fraction, which keeps the total cost linear. */
    private static final int GROWTH_DIVISOR = 16;

    @Stable
    @SuppressWarnings("NullAway.Init")
    static Runnable smallProbe;
    @Stable
    @SuppressWarnings("NullAway.Init")
    static Runnable loaderProbe;
    @Stable
    @SuppressWarnings("NullAway.Init")
    static Runnable rewriterProbe;
    @Stable
    @SuppressWarnings("NullAway.Init")
    private static Runnable probe;

    /** The size of the thread's stack. */
    public long size;
    /** Whether the current yield is a spill. */
    boolean isSpilling;
    /** Whether the thread has waited or yielded since it was last measured. */
    boolean hasWaited;

    private final DetsimContinuation thread;
    private @Nullable StackChunk lastChunk;
    private int chunksToSkip;
    /** Whether the last yield failed because the thread had too many frames on its carrier. */
    private boolean isPinned;
    private long depth;
    /** The depth of a virtual thread at its last wait. */
    private long base;
    /** The depth above which the thread overflows, or 0 if it is far from its limit. */
    private long ceiling;

    DetsimStack(DetsimContinuation thread) {
        this.thread = thread;
    }

    /** Creates the probes before the first world. Each throws {@link StackOverflowError} unless the given number of bytes is free. */
    public static void install(IntFunction<Runnable> probes) {
        int page = U.pageSize(); // Compiled code checks whole pages only.
        probe = probes.apply(RESERVE + page);
        loaderProbe = probes.apply(LOADER_RESERVE + page);
        rewriterProbe = probes.apply(REWRITER_RESERVE + page);
        smallProbe = probes.apply(SMALL_RESERVE + page);
    }

    /** Returns whether the agent can rewrite a class on the calling thread. It is assumed before the first world. */
    public static boolean hasRoomToRewrite() {
        try {
            if (rewriterProbe != null) {
                rewriterProbe.run();
            }
            return true;
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /** Returns whether the reserve is free. A preemption or delay is skipped otherwise. */
    public boolean hasRoom() {
        try {
            probe.run();
            return true;
        } catch (StackOverflowError e) {
            return false;
        }
    }

    /** Throws {@link StackOverflowError} if the thread is at its limit. Call before an operation has had any effect. */
    public void check() {
        if (!hasRoom() || exceeds(0)) {
            overflow();
        }
    }

    /** Like {@link #check}, but free for a thread that is not known to be deep. Call before each access that the thread reports. */
    public void checkIfDeep() {
        if (isPinned || ceiling != 0) {
            check();
        }
    }

    /** Checks in the middle of an operation. Throws only in a recursion that has passed no earlier check. */
    public void checkLate() {
        smallProbe.run();
        checkExcess();
    }

    /** Like {@link #checkLate}, for a frequent call that needs no reserve. */
    public void checkExcess() {
        if (exceeds(GRACE)) {
            overflow();
        }
    }

    /** Throws unless the frames can leave the carrier. A wait on a monitor would otherwise block the whole world. */
    void checkMovable() {
        spill();
        if (isPinned) {
            overflow();
        }
    }

    private boolean exceeds(int grace) {
        if (ceiling == 0) {
            return false;
        }
        spill();
        return ceiling != 0 && depth > ceiling + grace;
    }

    /** Moves the frames to the heap, if that is possible. */
    void spill() {
        isSpilling = true;
        try {
            isPinned = false;
            if (!thread.world.plain()) {
                suspend();
            }
        } finally {
            isSpilling = false;
        }
    }

    /**
     * Yields to the carrier, or returns false if the thread is pinned. HotSpot moves interpreted frames recursively, which overflows if there
     * are thousands. The thread then stays on its carrier, as it does under a native frame.
     */
    @Hidden
    @ForceInline
    boolean suspend() {
        try {
            return Continuation.yield(VirtualThread.continuationScope());
        } catch (StackOverflowError e) {
            isPinned = true;
            thread.countsVisits = true;
            thread.countsHotVisits = true;
            thread.world.overflow = e;
            return false;
        }
    }

    private void overflow() {
        depth = 0; // A thread that cannot spill is not measured while it unwinds.
        if (!thread.dead) {
            StackOverflowError error = new StackOverflowError();
            thread.world.overflow = error;
            throw error;
        }
    }

    /** Called on the carrier when all frames are on the heap. A stack can only grow much by getting a new chunk. */
    void suspended() {
        isPinned = false;
        StackChunk last = (StackChunk) U.getReference(thread, TAIL);
        if (isSpilling || ceiling != 0 || last != lastChunk && --chunksToSkip < 0) {
            lastChunk = last;
            measure();
            placeCeiling();
        }
    }

    private void measure() {
        int chunks = 0;
        depth = 0;
        for (StackChunk chunk = lastChunk; chunk != null; chunk = chunk.parent()) {
            depth += (long) (U.getInt(chunk, BOTTOM) - U.getInt(chunk, SP)) * Long.BYTES;
            chunks++;
        }
        chunksToSkip = chunks / GROWTH_DIVISOR;
    }

    private void placeCeiling() {
        base = Math.min(depth, hasWaited && thread.facade() == null ? (VIRTUAL_STACKS - 1) * size : base);
        hasWaited = false;
        if (depth - base < Math.max(size / 2, size - WATCHED)) {
            ceiling = 0;
        } else if (ceiling == 0) {
            ceiling = Math.max(base + size, depth + RESERVE);
            thread.countsVisits = true;
            thread.countsHotVisits = true;
        }
    }
}
