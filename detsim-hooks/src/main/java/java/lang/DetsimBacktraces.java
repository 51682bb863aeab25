package java.lang;

import dev.detsim.hooks.Nullable;
import jdk.internal.misc.Unsafe;

/** Reads the VM's form of stack traces, which tells them apart without the slow decoding. */
public final class DetsimBacktraces {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long BACKTRACE = U.objectFieldOffset(Throwable.class, "backtrace");
    private static final long DEPTH = U.objectFieldOffset(Throwable.class, "depth");
    private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

    private DetsimBacktraces() {
    }

    /** Returns a hash of the frames of an exception. It is valid only in this JVM. */
    public static long hash(Throwable thrown) {
        return add(0, U.getReference(thrown, BACKTRACE));
    }

    /** Returns the frames with which an exception was created, even after a call of {@code setStackTrace}. */
    public static StackTraceElement[] originalFrames(Throwable thrown) {
        var copy = new Throwable();
        U.putReference(copy, BACKTRACE, U.getReference(thrown, BACKTRACE));
        U.putInt(copy, DEPTH, U.getInt(thrown, DEPTH));
        return copy.getStackTrace();
    }

    /** The VM's form consists of nested arrays of classes, method numbers, positions and the addresses of names. */
    private static long add(long start, @Nullable Object part) {
        long hash = start;
        if (part instanceof Object[] parts) {
            for (Object inner : parts) {
                hash = add(hash, inner);
            }
        } else if (part instanceof Class<?> type) {
            hash = mix(hash, type.getName().hashCode());
        } else if (part instanceof short[] methods) {
            for (short method : methods) {
                hash = mix(hash, method);
            }
        } else if (part instanceof int[] positions) {
            for (int position : positions) {
                hash = mix(hash, position);
            }
        } else if (part instanceof long[] names) {
            for (long name : names) {
                hash = mix(hash, name);
            }
        }
        return hash;
    }

    private static long mix(long hash, long value) {
        long product = (hash + value + 1) * MULTIPLIER;
        return product ^ (product >>> Integer.SIZE);
    }
}
