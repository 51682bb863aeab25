package java.lang;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.WeakHashMap;
import jdk.internal.misc.Unsafe;

/**
 * Race detection for the elements of the JDK's lists and maps. Their Javadoc asks for synchronisation only around structural modifications, so threads
 * may replace different elements at once, as in an array. Every operation reads the structure, which is the cell that {@link
 * DetsimRaceAccesses#change} writes. Each element has a cell of its own. Two more cells record the replacements and the reads of all elements: these
 * conflict with each other, but not among themselves.
 */
public final class DetsimRaceCollections {
    // The indexes of a collection's cells.
    private static final int STRUCTURE = 0;
    private static final int REPLACEMENTS = 1;
    private static final int SCANS = 2;
    private static final int FIRST_ELEMENT = 3;

    private DetsimRaceCollections() {
    }

    /** Private members of the maps. They are looked up at the first use, in real mode, so that no run sees that work. */
    private static final class Maps {
        static final MethodHandle HASH;
        static final MethodHandle TREE;
        static final MethodHandle WEAK;
        static final long ACCESS_ORDER;

        static {
            DetsimMode.enterReal();
            try {
                MethodType find = MethodType.genericMethodType(2);
                HASH = DetsimMembers.special("java.util.HashMap", "getNode",
                        "(Ljava/lang/Object;)Ljava/util/HashMap$Node;").asType(find);
                TREE = DetsimMembers.special("java.util.TreeMap", "getEntry",
                        "(Ljava/lang/Object;)Ljava/util/TreeMap$Entry;").asType(find);
                WEAK = DetsimMembers.special("java.util.WeakHashMap", "getEntry",
                        "(Ljava/lang/Object;)Ljava/util/WeakHashMap$Entry;").asType(find);
                ACCESS_ORDER = DetsimMembers.offset("java.util.LinkedHashMap", "accessOrder");
            } finally {
                DetsimMode.exitReal();
            }
        }
    }

    private static boolean isChecked(Object o) {
        return DetsimRaces.looking != 0 && DetsimRaceAccesses.isForOneThread(o) && DetsimRaces.me() != null;
    }

    /** A method is called that reads all elements. */
    public static void scan(Object o, String place) {
        DetsimRaceClock me = isChecked(o) ? DetsimRaceAccesses.accessor() : null;
        if (me != null) {
            DetsimRaceAccesses.report(me, cell(me, o, STRUCTURE).read(me, place, false));
            cell(me, o, SCANS).read(me, place, false);
            DetsimRaceAccesses.report(me, cell(me, o, REPLACEMENTS).raceWithReads(me, place, false));
        }
    }

    /** {@code List.get}. */
    public static void getAt(Object o, int index, String place) {
        if (isChecked(o)) {
            element(o, o, FIRST_ELEMENT + Math.max(0, index), place, false);
        }
    }

    /** {@code List.set}. */
    public static void setAt(Object o, int index, String place) {
        if (isChecked(o) && o instanceof List) {
            element(o, o, FIRST_ELEMENT + Math.max(0, index), place, true);
        }
    }

    /** {@code Collections.swap}. */
    public static void swap(Object o, int one, int other, String place) {
        setAt(o, one, place);
        setAt(o, other, place);
    }

    /** {@code Map.get} and {@code getOrDefault}. */
    public static void get(Object o, Object key, String place) throws Throwable {
        if (isChecked(o) && !entry(o, key, place, false)) {
            DetsimRaceAccesses.look(o, place);
        }
    }

    /** A method of a map is called that replaces the value of a key, or else may add the key. */
    public static void put(Object o, Object key, String place) throws Throwable {
        if (isChecked(o) && !entry(o, key, place, true)) {
            DetsimRaceAccesses.change(o, place);
        }
    }

    /** A method of a map is called that reads the value of a key, or else adds the key. */
    public static void putIfAbsent(Object o, Object key, String place) throws Throwable {
        if (isChecked(o) && !entry(o, key, place, false)) {
            DetsimRaceAccesses.change(o, place);
        }
    }

    /** Records an access to the value of a key. Returns false, and records nothing, if the map does not have the key. */
    private static boolean entry(Object o, Object key, String place, boolean writes) throws Throwable {
        boolean byIdentity = o instanceof IdentityHashMap || o instanceof EnumMap;
        Object entry = !byIdentity ? find(o, key) : ((Map<?, ?>) o).containsKey(key) ? o : null;
        if (entry == null) {
            return false;
        }
        if (o instanceof LinkedHashMap && Unsafe.getUnsafe().getBoolean(o, Maps.ACCESS_ORDER)) {
            DetsimRaceAccesses.change(o, place);
        } else {
            element(o, entry, FIRST_ELEMENT + (byIdentity ? DetsimHashHooks.identityHash(key) : 0), place, writes);
        }
        return true;
    }

    /** Returns the map's own entry, which is the same object for all keys that the map takes for equal; or null. */
    private static Object find(Object o, Object key) throws Throwable {
        try {
            MethodHandle find = o instanceof HashMap ? Maps.HASH
                    : o instanceof TreeMap ? Maps.TREE : o instanceof WeakHashMap ? Maps.WEAK : null;
            return find == null ? null : (Object) find.invokeExact(o, key);
        } catch (RuntimeException invalidKey) {
            return null; // The program's own call follows, and throws it again.
        }
    }

    /** Records an access to the element whose cell belongs to {@code owner}. */
    private static void element(Object o, Object owner, int index, String place, boolean writes) {
        DetsimRaceClock me = DetsimRaceAccesses.accessor();
        if (me == null) {
            return;
        }
        DetsimRaceAccesses.report(me, cell(me, o, STRUCTURE).read(me, place, writes));
        DetsimRaceCell cell = me.thread.world.races.cell(owner, o.getClass().getName(), index);
        DetsimRaceAccesses.report(me, writes ? cell.write(me, place, null) : cell.read(me, place, false));
        if (writes) {
            cell(me, o, REPLACEMENTS).read(me, place, true);
            DetsimRaceAccesses.report(me, cell(me, o, SCANS).raceWithReads(me, place, true));
        }
    }

    private static DetsimRaceCell cell(DetsimRaceClock me, Object o, int index) {
        return me.thread.world.races.cell(o, o.getClass().getName(), index);
    }
}
