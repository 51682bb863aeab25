package dev.detsim.core.schedule;

import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** A hash table from {@code long} keys to nonzero {@code int} values. It does not box them, because it is used at every access. */
public final class CountTable {
    private long[] keys = new long[64];
    private int[] values = new int[keys.length];
    private int size;

    /** Returns the value of a key, or 0. */
    public int get(long key) {
        return values[slot(key)];
    }

    /** Sets the value of a key, which must not be 0. */
    public void put(long key, int value) {
        int slot = slot(key);
        boolean isNew = values[slot] == 0;
        keys[slot] = key;
        values[slot] = value;
        if (isNew && ++size * 2 > keys.length) {
            grow();
        }
    }

    /** Returns all keys. */
    LongStream keys() {
        return IntStream.range(0, keys.length).filter(slot -> values[slot] != 0).mapToLong(slot -> keys[slot]);
    }

    private int slot(long key) {
        int mask = keys.length - 1;
        int slot = (int) (key * 0x9E3779B97F4A7C15L >>> Long.numberOfLeadingZeros(mask));
        while (values[slot] != 0 && keys[slot] != key) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private void grow() {
        long[] oldKeys = keys;
        int[] oldValues = values;
        keys = new long[2 * oldKeys.length];
        values = new int[keys.length];
        size = 0;
        for (int slot = 0; slot < oldKeys.length; slot++) {
            if (oldValues[slot] != 0) {
                put(oldKeys[slot], oldValues[slot]);
            }
        }
    }
}
