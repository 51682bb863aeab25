package java.lang;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Makes the order of a {@code HashMap} or {@code HashSet} of enum constants or classes follow the seed, as it differs between real JVMs.
 *
 * <p>The hash codes of such keys are the same in all worlds, because worlds share the keys and some tables of them. So the map gets a salt
 * instead, when the project's code adds its second key. The salt is kept in the lowest bits of the load factor, where it changes no threshold
 * of a table below 65,536 buckets, and where it follows the map into any copy and into other worlds.
 */
final class DetsimHashMaps {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long LOAD_FACTOR = U.objectFieldOffset(HashMap.class, "loadFactor");
    private static final long SIZE = U.objectFieldOffset(HashMap.class, "size");
    private static final long TABLE = U.objectFieldOffset(HashMap.class, "table");
    private static final Class<?> NODE = DetsimMembers.type("java.util.HashMap$Node");
    private static final long HASH = DetsimMembers.offset("java.util.HashMap$Node", "hash");
    private static final long NEXT = DetsimMembers.offset("java.util.HashMap$Node", "next");
    private static final Class<?> KEY_SET = DetsimMembers.type("java.util.HashMap$KeySet");
    private static final long MAP_OF_KEYS = DetsimMembers.offset("java.util.HashMap$KeySet", "this$0");
    private static final long MAP_OF_ENTRIES = DetsimMembers.offset("java.util.HashMap$EntrySet", "this$0");
    /** The bits of the default load factor, 0.75. */
    private static final int UNSALTED = 0x3f400000;
    private static final int SALTS = 255;
    /** Each map with two entries is searched for its keys, so larger tables are left out. */
    private static final int MOST_BUCKETS = 256;

    private DetsimHashMaps() {
    }

    /** Returns the hash under which a map files a key. */
    @ForceInline
    static int salted(int hash, Object map) {
        int bits = U.getInt(map, LOAD_FACTOR);
        return bits == UNSALTED ? hash : mix(hash, bits - UNSALTED, map);
    }

    @DontInline
    private static int mix(int hash, int salt, Object map) {
        return salt < 0 || salt > SALTS || map instanceof LinkedHashMap ? hash
                : DetsimHashes.positive((long) salt << Integer.SIZE ^ hash);
    }

    /** Returns the map of a key set or an entry set. */
    static Object mapOf(Object view) {
        return U.getReference(view, view.getClass() == KEY_SET ? MAP_OF_KEYS : MAP_OF_ENTRIES);
    }

    /** Salts a map that has just got its second entry, if its keys call for that. */
    @ForceInline
    static void inserted(Object map) {
        if (DetsimMode.active != 0 && U.getInt(map, SIZE) == 2) {
            saltIfDue(map);
        }
    }

    @DontInline
    private static void saltIfDue(Object map) {
        Object[] table = (Object[]) U.getReference(map, TABLE);
        DetsimWorld world = DetsimWorld.current();
        if (world == null || table == null || table.length > MOST_BUCKETS || U.getInt(map, LOAD_FACTOR) != UNSALTED) {
            return;
        }
        Object first = null;
        for (Object bucket : table) {
            for (Object node = bucket; node != null; node = U.getReference(node, NEXT)) {
                Object key = ((Map.Entry<?, ?>) node).getKey();
                if (!isSalted(key) || node.getClass() != NODE) {
                    return;
                } else if (first != null) {
                    salt(map, table, new Object[] {first, node}, world.identifiers.mapSalt());
                    return;
                }
                first = node;
            }
        }
    }

    private static boolean isSalted(Object key) {
        return key instanceof Class || key instanceof Enum;
    }

    private static void salt(Object map, Object[] table, Object[] nodes, long bits) {
        if (bits < 0) {
            return;
        }
        U.putInt(map, LOAD_FACTOR, UNSALTED + 1 + (int) (bits % SALTS));
        for (Object node : nodes) {
            table[U.getInt(node, HASH) & table.length - 1] = null;
        }
        for (Object node : nodes) {
            int hash = salted(U.getInt(node, HASH), map);
            U.putInt(node, HASH, hash);
            U.putReference(node, NEXT, table[hash & table.length - 1]);
            table[hash & table.length - 1] = node;
        }
    }
}
