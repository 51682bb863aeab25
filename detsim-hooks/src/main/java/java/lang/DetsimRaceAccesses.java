package java.lang;

import jdk.internal.vm.annotation.ForceInline;

/**
 * Accesses to plain memory, told by rewritten code just before they happen: to a field, by its name with that of its class; to an element
 * of an array; and to an object of the JDK that is made for one thread, which is one place. Where it happens is a constant, too, as nobody could walk
 * the stack each time.
 */
public final class DetsimRaceAccesses {
    private static final String ELEMENT = "element";

    private DetsimRaceAccesses() {
    }

    /** A field is read. */
    @ForceInline
    public static void read(Object o, String field, String place) {
        if (DetsimRaces.looking != 0) {
            access(o, field, 0, place, false, null);
        }
    }

    /** A field is written. */
    @ForceInline
    public static void write(Object o, String field, String place) {
        if (DetsimRaces.looking != 0) {
            access(o, field, 0, place, true, null);
        }
    }

    /** A constructor writes a field. Only stale reads depend on that. */
    @ForceInline
    public static void initialize(Object o, String field, String place) {
        if (DetsimStaleReads.worlds != 0) {
            initialWrite(o, field, place);
        }
    }

    private static void initialWrite(Object o, String field, String place) {
        DetsimRaceClock me = o == null ? null : accessor();
        if (me != null && me.thread.world.races.draws != null) {
            DetsimLastWrite.write(me.thread.world.races.cell(o, field, 0), me, place, true);
        }
    }

    /** A field that was found to be 0 is written, as the cache of a number would be. */
    @ForceInline
    public static void cache(Object o, long value, String field, String place) {
        if (DetsimRaces.looking != 0) {
            access(o, field, 0, place, true, value == 0 ? null : value);
        }
    }

    /** A field that was found to be null is written: no harm is done if others may see only the whole object, and one is as good as another. */
    @ForceInline
    public static void cache(Object o, Object value, String field, String place) {
        if (DetsimRaces.looking != 0) {
            access(o, field, 0, place, true, DetsimValueClasses.isValue(value) ? ELEMENT : null);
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

    /** A method is called that looks at an object, but not at the elements that it may have. */
    @ForceInline
    public static void look(Object o, String place) {
        if (DetsimRaces.looking != 0 && isForOneThread(o)) {
            access(o, o.getClass().getName(), 0, place, false, null);
        }
    }

    /** A method is called that changes an object. */
    @ForceInline
    public static void change(Object o, String place) {
        if (DetsimRaces.looking != 0 && isForOneThread(o)) {
            access(o, o.getClass().getName(), 0, place, true, null);
        }
    }

    private static void access(Object o, String memory, int index, String place, boolean writes, Object cached) {
        DetsimRaceClock me = o == null ? null : accessor();
        if (me == null) {
            return;
        }
        DetsimRaceCell cell = me.thread.world.races.cell(o, memory, index);
        if (writes && me.thread.world.races.draws != null) {
            DetsimLastWrite.write(cell, me, place, false);
        } else if (cell.lastWrite != null) {
            cell.lastWrite.read(o, memory, me, place);
        }
        report(me, writes ? cell.write(me, place, cached) : cell.read(me, place, false));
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
        if (me.printsOn != null) {
            me.accessedInPrint = true;
            me.thread.world.races.acquire(me, me.printsOn, DetsimRaceTable.MONITOR);
        }
        return me;
    }

    /** Reports a race, unless it is null. Returns whether it is a race that the test does not ignore. */
    static boolean report(DetsimRaceClock me, DetsimRace race) {
        return race != null && tell(me.thread.world.races.witness, race);
    }

    private static boolean tell(DetsimRace.Witness witness, DetsimRace race) {
        DetsimMode.enterReal();
        try {
            return witness.saw(race);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Not subclasses: they may have locks of their own. */
    static boolean isForOneThread(Object o) {
        return o != null && o.getClass().getClassLoader() == null && switch (o.getClass().getName()) {
            case "java.util.ArrayList", "java.util.LinkedList", "java.util.ArrayDeque", "java.util.PriorityQueue",
                    "java.util.HashMap", "java.util.LinkedHashMap", "java.util.TreeMap", "java.util.IdentityHashMap",
                    "java.util.WeakHashMap", "java.util.EnumMap", "java.util.HashSet", "java.util.LinkedHashSet",
                    "java.util.TreeSet", "java.util.BitSet", "java.lang.StringBuilder", "java.text.SimpleDateFormat",
                    "java.text.DecimalFormat", "java.util.GregorianCalendar" ->
                true;
            default -> false;
        };
    }
}
