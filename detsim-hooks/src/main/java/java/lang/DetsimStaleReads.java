package java.lang;

import jdk.internal.vm.annotation.ForceInline;

/**
 * Reads of plain fields that give an earlier value, as the memory model allows where nothing orders them after the latest write. Rewritten code
 * hands in the value of a field before it is written, and after it was read; {@link DetsimLastWrite} decides which reads are stale.
 */
public final class DetsimStaleReads {
    /** The value of a read that is not stale, and of a field that nobody has written. */
    static final Object NONE = new Object();
    /** The number of running worlds with such reads. */
    static int worlds;

    private DetsimStaleReads() {
    }

    /** An {@code int}, or what is one on the stack, is going to be written over. */
    @ForceInline
    public static void before(int value) {
        if (worlds != 0) {
            keep(value);
        }
    }

    /** A {@code long} is going to be written over. */
    @ForceInline
    public static void before(long value) {
        if (worlds != 0) {
            keep(value);
        }
    }

    /** A {@code float} is going to be written over. */
    @ForceInline
    public static void before(float value) {
        if (worlds != 0) {
            keep(value);
        }
    }

    /** A {@code double} is going to be written over. */
    @ForceInline
    public static void before(double value) {
        if (worlds != 0) {
            keep(value);
        }
    }

    /** A reference is going to be written over. */
    @ForceInline
    public static void before(Object value) {
        if (worlds != 0) {
            keep(value);
        }
    }

    /** What a thread sees that has read an {@code int}, or what is one on the stack. */
    @ForceInline
    public static int seen(int value) {
        return worlds != 0 && stale() instanceof Integer old ? old : value;
    }

    /** What a thread sees that has read a {@code long}. */
    @ForceInline
    public static long seen(long value) {
        return worlds != 0 && stale() instanceof Long old ? old : value;
    }

    /** What a thread sees that has read a {@code float}. */
    @ForceInline
    public static float seen(float value) {
        return worlds != 0 && stale() instanceof Float old ? old : value;
    }

    /** What a thread sees that has read a {@code double}. */
    @ForceInline
    public static double seen(double value) {
        return worlds != 0 && stale() instanceof Double old ? old : value;
    }

    /** What a thread sees that has read a reference. */
    @ForceInline
    public static Object seen(Object value) {
        return worlds == 0 ? value : reference(value);
    }

    private static Object reference(Object latest) {
        DetsimRaceClock me = DetsimRaces.me();
        int[] write = me == null ? null : me.readsFrom;
        if (write == null) {
            return latest;
        }
        Object old = stale();
        Object value = old == NONE ? latest : old;
        if (DetsimValueClasses.hasFinalReferences(value)) {
            me.learn(write);
        } else {
            me.received = value;
        }
        return value;
    }

    private static void keep(Object value) {
        DetsimRaceClock me = DetsimRaces.me();
        if (me != null) {
            me.overwrites = value;
        }
    }

    private static Object stale() {
        DetsimRaceClock me = DetsimRaces.me();
        if (me == null) {
            return NONE;
        }
        Object old = me.sees;
        me.sees = NONE;
        me.readsFrom = null;
        return old;
    }
}
