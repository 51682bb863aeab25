package java.lang;

import dev.detsim.hooks.Nullable;
import java.lang.reflect.Array;
import java.util.AbstractMap;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * The accesses to plain memory by the JDK and by libraries. They count while a {@link DetsimRaceCall} is in progress, and appear under its line.
 */
public final class DetsimCalleeAccesses {
    /** The key of a map's size. The JDK asks for synchronization around each change of it, so every access to the map reads it. */
    public static final int SIZE_OF_MAP = Integer.MIN_VALUE;

    /** The number of running worlds that record calls. Only fields of checked code have stale reads, so a world with stale reads records none. */
    static int worlds;

    private DetsimCalleeAccesses() {
    }

    /** Begins a call from checked code, and returns the argument for {@link #returned}. */
    @ForceInline
    public static @Nullable Object call(@Nullable Object receiver, String place) {
        return worlds == 0 ? null : begin(receiver, place, false);
    }

    /** Begins a call of a constructor, or from a constructor. */
    @ForceInline
    public static @Nullable Object construct(@Nullable Object receiver, String place) {
        return worlds == 0 ? null : begin(receiver, place, true);
    }

    private static @Nullable Object begin(@Nullable Object receiver, String place, boolean constructs) {
        DetsimContinuation thread = DetsimCarrier.running();
        DetsimRaceTable races = thread == null ? null : thread.world.races;
        if (races == null || races.draws != null || thread.isPeeking || races.isAlone(thread)) {
            return null;
        }
        DetsimRaceCall outer = thread.call;
        thread.call = null;
        // Only the first run in a JVM initializes a shared class, so the sampler must not count those calls.
        if (thread.clock == null || thread.world.isInitializing() || races.sampler.recordsCall(thread.clock, place)) {
            thread.call = new DetsimRaceCall(place, receiver == null ? null : receiver.getClass(), constructs);
        }
        return outer;
    }

    /** Ends a call. One that throws stays in progress until an outer call returns. */
    @ForceInline
    public static void returned(@Nullable Object outer) {
        DetsimContinuation thread = worlds == 0 ? null : DetsimCarrier.running();
        if (thread != null) {
            thread.call = (DetsimRaceCall) outer;
        }
    }

    /** Returns the calling thread if it records accesses, or else null. */
    @ForceInline
    private static @Nullable DetsimContinuation recorder() {
        DetsimContinuation thread = worlds == 0 ? null : DetsimCarrier.running();
        return thread != null && thread.call != null && !thread.call.isSpent ? thread : null;
    }

    /** Reads a field, or an element of an array. */
    @ForceInline
    public static void read(Object o, int key) {
        if (worlds != 0) {
            single(o, key, false);
        }
    }

    /** Writes a field, or an element of an array. */
    @ForceInline
    public static void write(Object o, int key) {
        if (worlds != 0) {
            single(o, key, true);
        }
    }

    @DontInline
    private static void single(Object o, int key, boolean writes) {
        DetsimContinuation thread = recorder();
        if (thread != null && !(writes && o == thread.call.described)) {
            access(thread, o, key, 0, writes);
        }
    }

    /** Stores a reference that other threads may use without synchronization. What the call has written before may be its content. */
    public static void publish() {
        DetsimContinuation thread = worlds == 0 ? null : DetsimCarrier.running();
        if (thread != null
                && thread.call != null) {
            thread.call.publications++;
        }
    }

    /** Begins a method such as {@code toString} of an object, or ends it if the object is null. */
    @ForceInline
    public static void describe(@Nullable Object o) {
        DetsimContinuation thread = recorder();
        if (thread != null) {
            thread.call.described = o;
        }
    }

    /** Precedes {@code System.arraycopy}. */
    public static void copy(Object source, int from, @Nullable Object target, int to, int length) {
        DetsimContinuation thread = recorder();
        if (length > 0 && thread != null) {
            access(thread, source, from, length, false);
            access(thread, target, to, length, true);
        }
    }

    /** Precedes {@code clone} of an array. */
    public static void readAll(@Nullable Object array) {
        if (array != null && recorder() != null) {
            copy(array, 0, null, 0, Array.getLength(array));
        }
    }

    /** Precedes an access of a buffer to its memory. Without an array, that memory counts as fields of the buffer. */
    public static void buffer(@Nullable Object array, long offset, Object buffer, boolean writes) {
        DetsimContinuation thread = recorder();
        if (thread != null) {
            access(thread, array == null ? buffer : array,
                    (int) (array == null ? offset : offset - Unsafe.ARRAY_BYTE_BASE_OFFSET), 0, writes);
        }
    }

    /** Records a bulk access, or a single one if the length is 0. The detector's own calls of the JDK must not be recorded meanwhile. */
    private static void access(DetsimContinuation thread, @Nullable Object o, int key, int length, boolean writes) {
        DetsimRaceCall call = thread.call;
        thread.call = null;
        try {
            call.count(thread);
            DetsimRaceClock me = DetsimRaces.me();
            if (o != null && me != null && thread.wholeSteps == 0 && !thread.world.runtime.isInSharedInitializer()) {
                DetsimUnorderedCalls.beforeAccess(me, call);
                record(o, key, length, call.access(me, writes));
            }
        } finally {
            thread.call = call;
        }
    }

    private static void record(Object o, int key, int length, DetsimRaceAccess access) {
        DetsimShadowMemory memory = access.clock.thread.world.races.memory;
        DetsimShadow shadow = memory.ofCallee(o);
        if (shadow.trusts(access.place)) {
            return;
        }
        if (!o.getClass().isArray()) {
            access.call.owner = o.getClass();
            access.call.usesReceiver |= o.getClass() == access.call.receiver;
        }
        if (length > 0) {
            DetsimRaceReports.report(o, shadow, shadow.addRange(key, key + length, access));
        } else {
            add(o, shadow, memory.cell(shadow, key), access);
        }
        if (!access.writes && o instanceof AbstractMap) {
            add(o, shadow, memory.cell(shadow, SIZE_OF_MAP), access);
        }
    }

    private static void add(Object o, DetsimShadow shadow, DetsimRaceCell cell, DetsimRaceAccess access) {
        if (!cell.repeats(access.clock, access.writes)) {
            shadow.add(o, cell, access, null);
        }
    }
}
