package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.List;
import java.util.function.Consumer;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Writes to fields that somebody watches, told by rewritten code just before they happen. While no running world watches any, that costs a test of
 * one static field, and only in methods that write one of those that were ever watched.
 */
public final class DetsimWrites {
    /**
     * Has all code tell of writes to some fields, each named as {@code com.example.Lease.owner}, from now on. Set by the agent.
     */
    public static volatile @Nullable Consumer<List<String>> watch;
    /** The number of running worlds that watch fields. A plain field, so that the others pay next to nothing. */
    static int watching;

    private DetsimWrites() {
    }

    /** Is told of each write in a world, by the thread that writes. */
    public interface Witness {
        /**
         * A field is about to be written.
         *
         * @param thread who writes
         * @param object whose field it is: for a static one, what has those of its class and process, or null
         * @param field  the name of the field with that of its class
         * @param value  what it gets
         * @param place  class, method, file and line
         */
        void wrote(DetsimContinuation thread, Object object, String field, Object value, String place);

        /** A method was called that may have changed a collection or an atomic object of the JDK, which some field may hold. */
        void called(DetsimContinuation thread, Object target, String place);

        /** A field of an object was written by a {@code VarHandle} or an {@code Atomic…FieldUpdater}. */
        void updated(DetsimContinuation thread, Object handle, Object target, String place);

        /** Receives what {@link DetsimAccessTrace#accessed} describes. */
        void accessed(DetsimContinuation thread, Object result, Object target, Object[] arguments, int site);

        /** An exception is being constructed. Only its class is valid yet. */
        void throwing(DetsimContinuation thread, Throwable thrown, @Nullable String message);
    }

    /** A world that has not begun tells this witness. */
    public static synchronized void begin(DetsimWorld world, Witness witness) {
        world.writes = witness;
        watching++;
    }

    /** Such a world is over. */
    public static synchronized void end(DetsimWorld world) {
        watching -= world.writes == null ? 0 : 1;
    }

    /** A {@code boolean} is written. */
    @ForceInline
    public static void wrote(Object object, boolean value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A {@code char} is written. */
    @ForceInline
    public static void wrote(Object object, char value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** An {@code int}, or a smaller number, is written. */
    @ForceInline
    public static void wrote(Object object, int value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A {@code long} is written. */
    @ForceInline
    public static void wrote(Object object, long value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A {@code float} is written. */
    @ForceInline
    public static void wrote(Object object, float value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A {@code double} is written. */
    @ForceInline
    public static void wrote(Object object, double value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A reference is written. */
    @ForceInline
    public static void wrote(Object object, Object value, String field, String place) {
        if (watching != 0) {
            tell(object, value, field, place);
        }
    }

    /** A method has returned that changes collections and atomic objects. */
    @ForceInline
    public static void called(Object target, String place) {
        if (watching != 0 && target != null) {
            tell(target, place);
        }
    }

    /** A {@code VarHandle} or an updater has written a field of an object, or has tried to. */
    @ForceInline
    public static void updated(boolean isDone, Object handle, Object target, String place) {
        if (watching != 0 && isDone && target != null) {
            tell(handle, target, place);
        }
    }

    private static void tell(Object handle, Object target, String place) {
        DetsimContinuation c = writer();
        if (c != null) {
            c.world.writes.updated(c, handle, target, place);
        }
    }

    private static void tell(Object object, Object value, String field, String place) {
        DetsimContinuation c = writer();
        if (c != null) {
            c.world.writes.wrote(c, object, field, value, place);
        }
    }

    private static void tell(Object target, String place) {
        DetsimContinuation c = writer();
        if (c != null) {
            c.world.writes.called(c, target, place);
        }
    }

    /** Null in real mode, in the scheduler's own code, and if the process of the caller was killed: that one has no effect any more. */
    static @Nullable DetsimContinuation writer() {
        DetsimContinuation c = Thread.currentCarrierThread() instanceof DetsimCarrier carrier && carrier.inside != null
                ? carrier.current : null;
        return c == null || c.dead || c.world.writes == null ? null : c;
    }
}
