package java.lang;

/**
 * Counts the iterations in a row in which one thread's retry loop has done the same. An iteration that finds work makes another number of
 * memory accesses than one that does not, and so ends the streak. An idempotent loop has no work to find, and only its exit ends the streak.
 */
public final class DetsimRetries {
    /** The bit that is set in the ID of an idempotent loop. */
    public static final int IDEMPOTENT = 2;

    private int loop;
    private long iterations;
    /** The thread's number of accesses at the end of the latest iteration. */
    private long latestEnd;
    /** The number of accesses in that iteration; in an idempotent loop, the maximum of all iterations. */
    private long length;

    DetsimRetries() {
    }

    /** Returns the length of the streak, or 0 if the current iteration is longer than the others. {@code accesses} is the thread's total. */
    public long streak(long accesses) {
        return accesses - latestEnd <= length ? iterations : 0;
    }

    /** Returns whether the loop of the streak is idempotent. */
    public boolean isIdempotent() {
        return (loop & IDEMPOTENT) != 0;
    }

    void repeats(int repeated, long accesses) {
        long latest = accesses - latestEnd;
        latestEnd = accesses;
        if (repeated != loop) {
            loop = repeated;
            iterations = 0;
            length = 0;
        } else if (isIdempotent()) {
            iterations++;
            length = Math.max(length, latest);
        } else {
            iterations = latest == length ? iterations + 1 : 0;
            length = latest;
        }
    }

    void leaves(int left) {
        if (left == loop) {
            loop = 0;
            iterations = 0;
        }
    }
}
