package dev.detsim.core.schedule;

import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Point;

/** Follows one thread from site to site, and tells whether the seed has a delay for its current visit. */
public final class SiteVisits {
    /** Visits after which a site of a long computation is hot. A delay is so unlikely by then that counting each visit does not pay. */
    private static final int HOT_VISITS = 1 << 16;
    /** A coarse run counts the visits to one of this many access sites, and delays each of them that many times as often. */
    private static final int SAMPLE_RARITY = 8;

    final ThreadState thread;
    private final SiteTable table;
    /** The probability that a first visit is delayed, in units of 2<sup>-32</sup>. */
    private final long threshold;
    private final boolean isCoarse;
    private int previous;
    private int point;
    private int site;
    private int number;
    private boolean isChosen;

    SiteVisits(SiteTable table, long threshold, ThreadState thread, boolean isCoarse) {
        this.isCoarse = isCoarse;
        this.thread = thread;
        this.table = table;
        this.threshold = threshold;
    }

    /** Returns the bits of a site that decide whether it is in the sample; 0 if all sites are. Bit 0 is no part of a site's hash. */
    public int sampleMask() {
        return isCoarse ? (SAMPLE_RARITY - 1) << 1 : 0;
    }

    /** Returns the value of those bits in the sampled sites. */
    public int sample() {
        return (int) table.key & sampleMask();
    }

    /** Counts a visit to the point before an instruction, and returns whether the thread may be delayed there. */
    public boolean atAccess(int instruction) {
        boolean isDue = visit(instruction, instruction, isCoarse ? threshold * SAMPLE_RARITY : threshold);
        previous = instruction;
        return isDue;
    }

    /** Counts a visit to a point inside the JDK, which is known by its kind and by the last instruction before it. */
    @SuppressWarnings("EnumOrdinal") // Hashing the name would cost more, and Point says that its order is fixed.
    public void at(Point kind) {
        visit(kind.ordinal(), 0, threshold);
    }

    private boolean visit(int id, int instruction, long limit) {
        int mixed = (previous * 31 + id) * 0x9E3779B1;
        site = mixed ^ mixed >>> 15;
        point = instruction;
        int slot = table.slot(site, point);
        number = table.visit(slot);
        isChosen = (Draws.mix(key()) >>> 32) * number < limit;
        return isDue();
    }

    /** Returns whether the seed has a delay for the current visit. */
    public boolean isDue() {
        return isChosen;
    }

    /** Returns {@link #isDue}. In a coarse run, the visit ends here, because the thread's next scheduling point may be outside the sample. */
    boolean takeDue() {
        boolean wasDue = isChosen;
        isChosen &= !isCoarse;
        return wasDue;
    }

    /** Returns whether the current site is in an inner loop of a long computation. */
    public boolean isHot() {
        return number > HOT_VISITS && thread.isInLongComputation();
    }

    /** Notes that the thread is delayed at its current visit. */
    public void delayed() {
        table.setDelayed(table.slot(site, point));
    }

    /** Returns the key of the random choices for the current visit. They do not depend on any other visit. */
    long key() {
        return table.key + ((long) site << 32 | number);
    }

    /** Returns the number of the current visit within the episode, from 1. */
    int number() {
        return number;
    }
}
