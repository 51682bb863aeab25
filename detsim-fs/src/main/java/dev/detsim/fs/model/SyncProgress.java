package dev.detsim.fs.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Tells how close the changes of one file or directory are to an fsync, so that a report can distinguish an fsync that a power failure has
 * cut off from one that the program lacks. Each call comes with a <em>burst</em>, which is true while its thread only writes and fsyncs.
 */
public final class SyncProgress {
    private final List<BooleanSupplier> writers = new ArrayList<>(1);
    private final List<BooleanSupplier> syncs = new ArrayList<>(1);
    /** Whether a thread has turned to other work while its write was not durable. */
    private boolean hasWriterLeft;

    SyncProgress() {
    }

    /** Notes a write. */
    public void written(BooleanSupplier burst) {
        hasWriterLeft |= writers.removeIf(earlier -> !earlier.getAsBoolean());
        if (!writers.contains(burst)) {
            writers.add(burst);
        }
    }

    /** Notes that a thread calls fsync. */
    public void syncBegins(BooleanSupplier burst) {
        syncs.removeIf(earlier -> !earlier.getAsBoolean());
        syncs.add(burst);
    }

    /** Notes that this call returns. */
    public void syncEnds(BooleanSupplier burst) {
        syncs.remove(burst);
    }

    /** Notes that all earlier writes are durable. */
    void forgetWrites() {
        writers.clear();
        hasWriterLeft = false;
    }

    boolean isSyncing() {
        return syncs.stream().anyMatch(BooleanSupplier::getAsBoolean);
    }

    /** Returns why the writes are not durable now. */
    Losses.Cause cause() {
        boolean areFresh =
                !hasWriterLeft && !writers.isEmpty() && writers.stream().allMatch(BooleanSupplier::getAsBoolean);
        return isSyncing() ? areFresh ? Losses.Cause.OWN_SYNC_CUT_OFF : Losses.Cause.LATER_SYNC_CUT_OFF
                : areFresh ? Losses.Cause.JUST_WRITTEN : Losses.Cause.NOT_SYNCED;
    }
}
