package dev.detsim.core.process;

import dev.detsim.core.random.Draws;

/** A checksum of what one process has changed on its disk. It tells a crash loop from a recovery that needs many starts. */
public final class DiskChanges {
    private long sum;

    /** Adds the checksum of a write, of a change of a name, a length or an attribute, or of an fsync. */
    public void add(long change) {
        sum = Draws.mix(sum + change + 1);
    }

    /** Returns whether another process has made the same changes. */
    public boolean repeats(DiskChanges other) {
        return sum == other.sum;
    }
}
