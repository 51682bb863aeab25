package java.lang;

/**
 * Decides which visits of a line the race detector records in a long run. A visit is an access or a call of checked code. Synchronization is
 * never skipped, so sampling can lose a race but cannot invent one.
 *
 * <p>A short run is recorded completely. After that, these visits are recorded:
 * <ul>
 * <li>The first visits of each line, because most races are in code that runs rarely.
 * <li>A burst of visits after a new line, because code that has been correct for long usually starts to race when it is called from a new place.
 * <li>Regular periods, for races that begin without a new line.
 * <li>A burst in every other thread at the first visit of a line and at the start of a period, because a race has two sides. A new thread also
 * starts with a burst.
 * </ul>
 *
 * <p>Accesses inside the JDK are not counted, because they depend on caches that earlier runs have filled. The decisions are thus the same
 * in every JVM.
 */
public final class DetsimRaceSampler {
    /** The length of a short run. A call leads to about ten accesses in the JDK. */
    private static final int EXACT_ACCESSES = 2_000_000;
    private static final int EXACT_CALLS = 100_000;
    /** The number of visits that are recorded of each line. */
    private static final int COLD_VISITS = 128;
    /** The number of visits for which a line is new, so that several threads can reach it. */
    private static final int NEW_VISITS = 16;
    /** The number of visits in a burst. */
    private static final int BURST = 64;
    /** The number of visits in a recorded period, and from the start of one period to the next. Both are powers of two. */
    private static final int PERIOD = 1 << 10;
    private static final int CYCLE = 1 << 16;

    private final boolean isExact;
    /** Pairs of a line's hash code and its number of visits. Open addressing, at most half full; a free pair has no visits. */
    private int[] table = new int[1 << 8];
    private int lines;
    /** Changes whenever all threads are to begin a burst. */
    private int epoch;
    private long accesses;
    private long calls;
    private long recorded;

    /** The visits that one thread, with all its tasks, has left to record. */
    static final class Burst {
        private int epoch;
        private int left;
    }

    DetsimRaceSampler(boolean isExact) {
        this.isExact = isExact;
    }

    /** Returns the number of visits. */
    public long visits() {
        return accesses + calls;
    }

    /** Returns the number of visits that were recorded. */
    public long recorded() {
        return recorded;
    }

    /** Counts an access, and returns whether to record it. The thread must not be recording a call. */
    boolean recordsAccess(DetsimRaceClock by, String place) {
        return count(isSampled(by.burst, place, ++accesses) || accesses <= EXACT_ACCESSES);
    }

    /** Does the same for a call. One from inside an unordered call is always recorded, because its accesses make the order of that call count. */
    boolean recordsCall(DetsimRaceClock by, String place) {
        return count(isSampled(by.burst, place, ++calls) || calls <= EXACT_CALLS
                || (by.isUnordered && !by.frame.logs));
    }

    private boolean count(boolean isRecorded) {
        recorded += isRecorded ? 1 : 0;
        return isRecorded;
    }

    private boolean isSampled(Burst burst, String place, long visit) {
        if (isExact) {
            return true;
        }
        int earlier = countVisit(place.hashCode());
        long phase = visit & CYCLE - 1;
        epoch += earlier == 0 || phase == 0 ? 1 : 0;
        if (burst.epoch != epoch || earlier < NEW_VISITS) {
            burst.epoch = epoch;
            burst.left = BURST;
        }
        if (burst.left > 0) {
            burst.left--;
            return true;
        }
        return earlier < COLD_VISITS || phase < PERIOD;
    }

    /** Counts a visit of a line, and returns the number of earlier ones, up to {@link #COLD_VISITS}. */
    private int countVisit(int hash) {
        int slot = slot(hash);
        int earlier = table[slot + 1];
        if (earlier < COLD_VISITS) {
            table[slot] = hash;
            table[slot + 1]++;
            if (earlier == 0 && 4 * ++lines > table.length) {
                grow();
            }
        }
        return earlier;
    }

    private int slot(int hash) {
        int slot = (hash * 0x9E3779B9 >>> 8) & table.length - 2;
        while (table[slot] != hash && table[slot + 1] != 0) {
            slot = slot + 2 & table.length - 2;
        }
        return slot;
    }

    private void grow() {
        int[] old = table;
        table = new int[4 * old.length];
        for (int i = 0; i < old.length; i += 2) {
            if (old[i + 1] != 0) {
                int slot = slot(old[i]);
                table[slot] = old[i];
                table[slot + 1] = old[i + 1];
            }
        }
    }
}
