package java.lang;

/** A set of hash codes of 64 bits, without the JDK's collections. It does not tell 0 from 1. */
final class DetsimLongSet {
    /** Open addressing, at most half full. A free slot is 0. */
    private long[] slots = new long[8];
    private int size;

    boolean contains(long key) {
        return slots[slot(key)] != 0;
    }

    /** Adds a key, and returns whether it is new. */
    boolean add(long key) {
        if (contains(key)) {
            return false;
        }
        if (2 * ++size > slots.length) {
            long[] old = slots;
            slots = new long[2 * old.length];
            for (long each : old) {
                if (each != 0) {
                    slots[slot(each)] = each;
                }
            }
        }
        slots[slot(key)] = stored(key);
        return true;
    }

    private static long stored(long key) {
        return key == 0 ? 1 : key;
    }

    private int slot(long key) {
        int slot = DetsimHashes.positive(stored(key)) & slots.length - 1;
        while (slots[slot] != 0 && slots[slot] != stored(key)) {
            slot = slot + 1 & slots.length - 1;
        }
        return slot;
    }
}
