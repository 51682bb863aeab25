package dev.detsim.core.trace;

import dev.detsim.core.random.Draws;
import jdk.internal.misc.Unsafe;
import org.jspecify.annotations.Nullable;

/**
 * The trace of a run: a running hash of everything that happens, which is the identity of the run. It covers thread and
 * time of each step, scheduling points, random draws, bytes of packets, of disk writes and of output, and faults.
 * Recording does not change it.
 */
public class Trace {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long GAMMA = 0x9E3779B97F4A7C15L;
    private final Outline outline = new Outline();
    private long hash;
    private boolean closed;

    /** Folds a value. */
    public void fold(Kind kind, long value) {
        if (!closed) {
            long h = (hash ^ value + kind.ordinal()) * GAMMA;
            hash = h ^ h >>> 29;
            outline.add(kind, hash);
        }
    }

    /** Folds two values, in their order. */
    public void fold(Kind kind, long first, long second) {
        if (kind == Kind.STEP) {
            outline.step(first);
        }
        fold(kind, first * 31 + Draws.mix(second));
    }

    /** Folds bytes, and returns their checksum. */
    public final long fold(Kind kind, byte[] bytes, int from, int length) {
        return fold(kind, (Object) bytes, Unsafe.ARRAY_BYTE_BASE_OFFSET + from, length);
    }

    /** Does the same for memory that is addressed as by {@code Unsafe}. */
    public long fold(Kind kind, @Nullable Object base, long offset, int length) {
        long h = length;
        int i = 0;
        for (int end = length - Long.BYTES; i <= end; i += Long.BYTES) {
            h = (h + UNSAFE.getLongUnaligned(base, offset + i, false)) * GAMMA;
            h ^= h >>> 32;
        }
        for (; i < length; i++) {
            h = h * 0x100000001b3L + UNSAFE.getByte(base, offset + i);
        }
        fold(kind, h);
        return h;
    }

    /** Nothing is folded any more: the body has ended. */
    public final void close() {
        closed = true;
    }

    /** The hash so far. */
    public final long hash() {
        return hash;
    }

    /** Whether the body has ended. */
    protected final boolean isClosed() {
        return closed;
    }

    /** The outline of the run, and the findings of the probe if there is one. */
    public Folds folds() {
        return new Folds(0, Folds.NONE.marks(), Folds.NONE.close(), outline);
    }
}
