package dev.detsim.agent.start;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import jdk.internal.misc.Unsafe;

/**
 * The objects that a walk has found, in that order. It recognizes an object in constant time without giving it an identity hash.
 *
 * <p>Its hash table uses addresses, and is rebuilt when the garbage collector has moved a young probe object. A move that the probe misses
 * can only list an object twice, and never omits one.
 */
final class VisitedObjects {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final List<Object> all = new ArrayList<>();
    /** Holds the reference whose address is being read. */
    private final Object[] slot = new Object[1];
    /** Positions in {@link #all}, counted from 1, with linear probing. At least half of the table is empty. */
    private int[] table = new int[16];
    private Object probe = new Object();
    private long probeAddress = addressOf(probe);

    /** Appends an object, unless it has been found before. */
    void add(Object object) {
        if (2 * all.size() >= table.length) {
            table = new int[2 * table.length];
            rebuild();
        } else if (addressOf(probe) != probeAddress) {
            rebuild();
        }
        int place = placeOf(object);
        if (table[place] == 0) {
            all.add(object);
            table[place] = all.size();
        }
    }

    int size() {
        return all.size();
    }

    Object get(int index) {
        return all.get(index);
    }

    private void rebuild() {
        probe = new Object();
        probeAddress = addressOf(probe);
        Arrays.fill(table, 0);
        for (int index = 0; index < all.size(); index++) {
            table[placeOf(all.get(index))] = index + 1;
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private int placeOf(Object object) {
        int place = (int) ((addressOf(object) * GOLDEN_RATIO) >>> Integer.SIZE) & (table.length - 1);
        while (table[place] != 0 && all.get(table[place] - 1) != object) {
            place = (place + 1) & (table.length - 1);
        }
        return place;
    }

    private long addressOf(Object object) {
        slot[0] = object;
        return Unsafe.ARRAY_OBJECT_INDEX_SCALE == Integer.BYTES
                ? U.getIntVolatile(slot, Unsafe.ARRAY_OBJECT_BASE_OFFSET)
                : U.getLongVolatile(slot, Unsafe.ARRAY_OBJECT_BASE_OFFSET);
    }
}
