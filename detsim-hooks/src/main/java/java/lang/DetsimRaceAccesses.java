package java.lang;

import jdk.internal.vm.annotation.ForceInline;

/**
 * Accesses of checked code to plain memory, told just before they happen: to a field, by its key and its name with that of its class; and to an
 * element of an array. Where it happens is a constant, too, as nobody could walk the stack each time.
 */
public final class DetsimRaceAccesses {
    private static final String ELEMENT = "element";

    private DetsimRaceAccesses() {
    }

    /** A field is read. */
    @ForceInline
    public static void read(Object o, int key, String field, String place) {
        if (DetsimRaces.looking != 0) {
            access(o, field, key, place, false, null);
        }
    }

    /** A field is written. {@code type} is the first character of its descriptor, or {@link DetsimRaceValue#UNKNOWN}. */
    @ForceInline
    public static void write(Object o, int key, String field, String place, int type) {
        if (DetsimRaces.looking != 0) {
            beforeWrite(o, field, type);
            access(o, field, key, place, true, null);
        }
    }

    /** A constructor writes a field. Only stale reads depend on that. */
    @ForceInline
    public static void initialize(Object o, int key, String field, String place, int type) {
        if (DetsimStaleReads.worlds != 0) {
            beforeWrite(o, field, type);
            initialWrite(o, key, field, place);
        }
    }

    private static void beforeWrite(Object o, String field, int type) {
        DetsimRaceClock me = o == null || DetsimStaleReads.worlds == 0 ? null : DetsimRaces.me();
        if (me != null && me.thread.world.races.draws != null) {
            DetsimStaleReads.beforeWrite(me, o, field, type);
        }
    }

    private static void initialWrite(Object o, int key, String field, String place) {
        DetsimRaceClock me = o == null ? null : accessor();
        if (me != null && me.thread.world.races.draws != null) {
            DetsimShadowMemory shadows = me.thread.world.races.memory;
            DetsimLastWrite.write(shadows.cell(shadows.of(o), key), me, place, true);
        }
    }

    /** A field that was found to be 0 is written, as the cache of a number would be. */
    @ForceInline
    public static void cache(Object o, long value, int key, String field, String place, int type) {
        if (DetsimRaces.looking != 0) {
            beforeWrite(o, field, type);
            access(o, field, key, place, true, value == 0 ? null : value);
        }
    }

    /** A field that was found to be null is written: no harm is done if others may see only the whole object, and all values are equal. */
    @ForceInline
    public static void cache(Object o, Object value, int key, String field, String place, int type) {
        if (DetsimRaces.looking != 0) {
            beforeWrite(o, field, type);
            access(o, field, key, place, true, DetsimValueClasses.isValue(value) ? value : null);
        }
    }

    /** An element is read. */
    @ForceInline
    public static void readElement(Object array, int index, String place) {
        if (DetsimRaces.looking != 0) {
            access(array, ELEMENT, index, place, false, null);
        }
    }

    /** An element is written. */
    @ForceInline
    public static void writeElement(Object array, int index, String place) {
        if (DetsimRaces.looking != 0) {
            access(array, ELEMENT, index, place, true, null);
        }
    }

    /** The simulator's own calls of the JDK, for example for a hash code, must not be recorded in the middle of this. */
    private static void access(Object o, String memory, int key, String place, boolean writes, Object cached) {
        DetsimRaceClock me = o == null ? null : accessor();
        if (me == null || me.thread.world.races.isAlone(me.thread)) {
            return;
        }
        DetsimRaceCall call = me.thread.call;
        me.thread.call = null;
        if (me.thread.world.races.sampler.recordsAccess(me, place)) {
            record(me, o, memory, key, place, writes, cached);
        }
        me.thread.call = call;
        DetsimStaleReads.substitute(me, o);
    }

    private static void record(DetsimRaceClock me, Object o, String memory, int key, String place, boolean writes,
            Object cached) {
        DetsimRaceTable races = me.thread.world.races;
        DetsimShadow shadow = races.memory.of(o);
        DetsimRaceCell cell = races.memory.cell(shadow, key);
        if (writes && races.draws != null) {
            DetsimLastWrite.write(cell, me, place, false);
        } else if (cell.lastWrite != null) {
            cell.lastWrite.read(o, memory, me, place);
        }
        if (!cell.repeats(me, writes)) {
            races.records(me);
            shadow.add(o, cell, new DetsimRaceAccess(me, place, writes, memory, null), cached);
        }
    }

    /**
     * Returns the calling thread if its accesses are checked, or null. They are not checked in an initialiser that the JVM runs itself, such as that
     * of a shared class: it happens before every use of its class, and those uses have no hook.
     */
    static DetsimRaceClock accessor() {
        DetsimRaceClock me = DetsimRaces.me();
        if (me == null) {
            return null;
        }
        if (me.thread.world.isInitializing()) {
            me.overwrites = DetsimStaleReads.NONE;
            return null;
        }
        DetsimUnorderedCalls.beforeAccess(me, null);
        return me;
    }

    /** Reports a race. Returns whether it is a race that the test does not ignore. */
    static boolean report(DetsimRaceClock me, DetsimRace race) {
        DetsimMode.enterReal();
        try {
            return me.thread.world.races.witness.saw(race);
        } finally {
            DetsimMode.exitReal();
        }
    }
}
