package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.Arrays;
import jdk.internal.misc.Unsafe;

/** The frames of one world's recent exceptions. A retry loop throws from the same place each time, and decoding a trace is slow. */
final class DetsimKnownTraces {
    private static final Unsafe U = Unsafe.getUnsafe();
    /** The field that says whether a frame prints its class loader and the version of its module. */
    private static final long FORMAT = U.objectFieldOffset(StackTraceElement.class, "format");
    private static final int SLOTS = 256;
    /** Deeper traces come from recursions, which rarely repeat. */
    private static final int MOST_FRAMES = 256;

    private final @Nullable Trace[] traces = new Trace[SLOTS];

    /** {@code backtrace} is the VM's form: nested arrays of classes, methods and positions. Some frames are hidden only inside the world. */
    private static final class Trace {
        final Object[] backtrace;
        final boolean isInWorld = DetsimMode.inWorld();
        final StackTraceElement[] frames;

        Trace(Object[] backtrace, StackTraceElement[] frames) {
            this.backtrace = backtrace;
            this.frames = frames;
        }
    }

    /** Returns the frames of a backtrace. They are new objects, because serialization would reveal shared ones. */
    static StackTraceElement[] of(Object backtrace, int depth) {
        DetsimCarrier carrier = DetsimCarrier.current();
        if (carrier == null || carrier.home == null || depth > MOST_FRAMES || !(backtrace instanceof Object[] parts)) {
            return StackTraceElement.of(backtrace, depth);
        }
        @Nullable
        Trace[] traces = carrier.home.knownTraces.traces;
        int slot = slot(parts, depth);
        Trace known = traces[slot];
        if (known == null || known.isInWorld != DetsimMode.inWorld() || !Arrays.deepEquals(known.backtrace, parts)) {
            known = new Trace(parts, StackTraceElement.of(backtrace, depth));
            traces[slot] = known;
        }
        var frames = new StackTraceElement[known.frames.length];
        for (int i = 0; i < frames.length; i++) {
            frames[i] = copy(known.frames[i]);
        }
        return frames;
    }

    private static StackTraceElement copy(StackTraceElement frame) {
        var copy = new StackTraceElement(frame.getClassLoaderName(), frame.getModuleName(), frame.getModuleVersion(),
                frame.getClassName(), frame.getMethodName(), frame.getFileName(), frame.getLineNumber());
        U.putByte(copy, FORMAT, U.getByte(frame, FORMAT));
        return copy;
    }

    private static int slot(Object[] parts, int depth) {
        int hash = depth;
        for (Object part : parts) {
            hash += part instanceof int[] positions ? Arrays.hashCode(positions) : 0;
        }
        return (hash * 0x9E3779B1) >>> Integer.numberOfLeadingZeros(SLOTS - 1);
    }
}
