package dev.detsim.net.call;

import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/** Deliveries that keep their order, so that one that waits for its {@link Passage} delays the later ones. */
final class Lane {
    private final CallScript script;
    private final Queue<Parcel> parcels = new ArrayDeque<>();
    private long bytes;
    private @Nullable Runnable end;
    /** Whether the script will call {@link #resume}. */
    private boolean isListed;

    private record Parcel(@Nullable Passage passage, int bytes, Runnable delivery) {
    }

    Lane(CallScript script) {
        this.script = script;
    }

    /** Runs a delivery of so many bytes, now if nothing makes it wait. */
    void add(@Nullable Passage passage, int length, Runnable delivery) {
        parcels.add(new Parcel(passage, length, delivery));
        bytes += length;
        if (!flush() && !isListed) {
            isListed = true;
            script.resumeLater(this);
        }
    }

    /** Runs an action once all deliveries have run or were discarded. */
    void endWith(Runnable action) {
        end = action;
        flush();
    }

    /** Runs the deliveries that need not wait any more, and returns whether those were all. */
    boolean flush() {
        while (!parcels.isEmpty() && !script.keeps(parcels.element().passage)) {
            Parcel next = parcels.remove();
            bytes -= next.bytes;
            next.delivery.run();
        }
        if (parcels.isEmpty() && end != null) {
            end.run();
            end = null;
        }
        return parcels.isEmpty();
    }

    /** Does the same for the script, which forgets the lane if it returns true. */
    boolean resume() {
        isListed = !flush();
        return !isListed;
    }

    boolean isEmpty() {
        return parcels.isEmpty();
    }

    /** Returns the number of waiting bytes if a hold is the cause. An incomplete message must not keep its own end from being written. */
    long held() {
        Passage first = parcels.isEmpty() ? null : parcels.element().passage;
        return first != null && first.isHeld ? bytes : 0;
    }

    /** Discards all deliveries, and returns their bytes. */
    long clear() {
        long discarded = bytes;
        parcels.clear();
        bytes = 0;
        return discarded;
    }
}
