package dev.detsim.samples.raft.core;

import dev.detsim.samples.raft.message.AppendEntries;

/**
 * The sizes that a server works with. They affect performance only, and the servers of a cluster need not agree on them.
 *
 * @param batchEntries    the maximum number of entries in one {@link AppendEntries}
 * @param snapshotEntries the minimum number of applied entries that a snapshot replaces
 */
public record Limits(int batchEntries, int snapshotEntries) {
    /** The largest batches that a message can hold, and a snapshot every 100 entries. */
    public static final Limits DEFAULT = new Limits(AppendEntries.MAX_ENTRIES, 100);

    public Limits {
        if (batchEntries < 1 || batchEntries > AppendEntries.MAX_ENTRIES) {
            throw new IllegalArgumentException(
                    "batchEntries [" + batchEntries + "]: expected 1 to " + AppendEntries.MAX_ENTRIES);
        }
        if (snapshotEntries < 1) {
            throw new IllegalArgumentException("snapshotEntries [" + snapshotEntries + "]: expected 1 or more");
        }
    }
}
