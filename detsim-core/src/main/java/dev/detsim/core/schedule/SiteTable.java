package dev.detsim.core.schedule;

import java.util.stream.IntStream;

/**
 * Counts the visits of one node to each site. It is an open-addressing hash table. A visit touches only one {@code long}, because it happens at
 * every access, and most of its cost is the cache miss.
 */
final class SiteTable {
    // An entry, from its low bits up: 32 bits of the site, one flag, and 31 bits of the visits in this episode.
    private static final long USED = 1L << 32;
    private static final int VISITS = 33;
    private static final long ONE_VISIT = 1L << VISITS;

    /** The key of the node's random choices in this episode. */
    long key;

    private long[] entries = new long[64];
    /** The instruction that each site belongs to, or 0. */
    private int[] points = new int[entries.length];
    private boolean[] wasDelayed = new boolean[entries.length];
    private int size;

    SiteTable(long key) {
        this.key = key;
    }

    /** Returns the slot of a site, which is valid until the next call. {@code point} is the instruction that the site belongs to. */
    int slot(int site, int point) {
        int slot = find(entries, site);
        return entries[slot] != 0 ? slot : add(site, point);
    }

    private static int find(long[] entries, int site) {
        int mask = entries.length - 1;
        int slot = site & mask;
        while ((int) entries[slot] != site && entries[slot] != 0) {
            slot = (slot + 1) & mask;
        }
        return slot;
    }

    private int add(int site, int point) {
        if (++size * 2 > entries.length) {
            grow();
        }
        int slot = find(entries, site);
        entries[slot] = USED | Integer.toUnsignedLong(site);
        points[slot] = point;
        return slot;
    }

    private void grow() {
        long[] oldEntries = entries;
        int[] oldPoints = points;
        boolean[] oldDelayed = wasDelayed;
        entries = new long[2 * oldEntries.length];
        points = new int[entries.length];
        wasDelayed = new boolean[entries.length];
        for (int from = 0; from < oldEntries.length; from++) {
            if (oldEntries[from] != 0) {
                int to = find(entries, (int) oldEntries[from]);
                entries[to] = oldEntries[from];
                points[to] = oldPoints[from];
                wasDelayed[to] = oldDelayed[from];
            }
        }
    }

    /** Counts a visit, and returns its number within the episode, from 1. */
    int visit(int slot) {
        long entry = entries[slot];
        if (entry >>> VISITS < Integer.MAX_VALUE) {
            entry += ONE_VISIT;
            entries[slot] = entry;
        }
        return (int) (entry >>> VISITS);
    }

    /** Counts from 1 again, and makes the choices by another key. */
    void startEpisode(long newKey) {
        key = newKey;
        for (int slot = 0; slot < entries.length; slot++) {
            entries[slot] &= ONE_VISIT - 1;
        }
    }

    void setDelayed(int slot) {
        wasDelayed[slot] = true;
    }

    /** Returns the instructions of all sites, or of the delayed ones. An instruction can occur more than once. */
    IntStream points(boolean onlyDelayed) {
        return IntStream.range(0, points.length).filter(slot -> points[slot] != 0 && (wasDelayed[slot] || !onlyDelayed))
                .map(slot -> points[slot]);
    }
}
