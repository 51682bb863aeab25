package dev.detsim.core.schedule;

import java.util.stream.IntStream;

/** Counts the visits of one node to each site. It is an open-addressing hash table, because it is used at every access. */
final class SiteTable {
    /** The flag of a site at which the plan lists a delay. */
    static final int LISTED = 1;
    /** The flag of a site at which a thread was delayed. */
    static final int DELAYED = 2;

    private static final int SITE = 0;
    private static final int VISITS = 1;
    private static final int FLAGS = 2;
    private static final int POINT = 3;
    private static final int WIDTH = 4;
    private static final int USED = 4;
    /** The largest number that a plan can name. */
    private static final int MOST_VISITS = 999_999_999;

    /** The virtual time at which the node's latest delay by site ends. */
    long delayedUntil;

    private int[] slots = new int[64 * WIDTH];
    private int size;

    /** Returns the slot of a site, which is valid until the next call. {@code point} is the instruction that the site belongs to. */
    int slot(int site, int point) {
        int slot = find(slots, site);
        return slots[slot + FLAGS] != 0 ? slot : add(site, point);
    }

    private static int find(int[] slots, int site) {
        int mask = slots.length - WIDTH;
        int slot = site * WIDTH & mask;
        while (slots[slot + SITE] != site && slots[slot + FLAGS] != 0) {
            slot = slot + WIDTH & mask;
        }
        return slot;
    }

    private int add(int site, int point) {
        if (++size * 2 * WIDTH > slots.length) {
            int[] larger = new int[slots.length * 2];
            for (int slot = 0; slot < slots.length; slot += WIDTH) {
                if (slots[slot + FLAGS] != 0) {
                    System.arraycopy(slots, slot, larger, find(larger, slots[slot + SITE]), WIDTH);
                }
            }
            slots = larger;
        }
        int slot = find(slots, site);
        slots[slot + SITE] = site;
        slots[slot + POINT] = point;
        slots[slot + FLAGS] = USED;
        return slot;
    }

    /** Counts a visit, and returns its number from 1. */
    int visit(int slot) {
        int number = Math.min(slots[slot + VISITS] + 1, MOST_VISITS);
        slots[slot + VISITS] = number;
        return number;
    }

    boolean has(int slot, int flag) {
        return (slots[slot + FLAGS] & flag) != 0;
    }

    void set(int slot, int flag) {
        slots[slot + FLAGS] |= flag;
    }

    /** Returns the instructions of the sites that have all of these flags. An instruction can occur more than once. */
    IntStream points(int flags) {
        return IntStream.range(0, slots.length / WIDTH).map(index -> index * WIDTH)
                .filter(slot -> slots[slot + POINT] != 0 && (slots[slot + FLAGS] & flags) == flags)
                .map(slot -> slots[slot + POINT]);
    }
}
