package dev.detsim.core.process;

import dev.detsim.core.random.Draws;

/** A checksum of what one process has changed on its disk. It tells a crash loop from a recovery that needs many starts. */
public final class DiskChanges {
    /** A process that writes more than this counts as different from all others, and is no longer hashed. */
    private static final long MOST_BYTES = 1 << 20;

    private long sum;
    private long bytes;

    /** Adds a change of a name, a length or an attribute, or an fsync. */
    public void add(long change) {
        sum = Draws.mix(sum + change + 1);
    }

    /** Adds written bytes. */
    public void add(byte[] written, int from, int length) {
        bytes += length;
        for (int i = 0; i < length && bytes <= MOST_BYTES; i++) {
            sum = 31 * sum + written[from + i];
        }
    }

    /** Returns whether another process has made the same changes. */
    public boolean repeats(DiskChanges other) {
        return bytes <= MOST_BYTES && bytes == other.bytes && sum == other.sum;
    }
}
