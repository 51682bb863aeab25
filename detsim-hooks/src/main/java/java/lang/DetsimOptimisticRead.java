package java.lang;

import dev.detsim.hooks.Nullable;
import java.util.concurrent.locks.StampedLock;

/**
 * An optimistic read of a {@code StampedLock}. Its races with a writer that holds the lock are harmless if the reader then validates its stamp.
 * They are reported if the reader begins another read or ends instead.
 */
public final class DetsimOptimisticRead {
    private final DetsimRaceClock reader;
    private final StampedLock lock;
    private final long stamp;
    private boolean hasFailedValidation;
    private boolean isAbandoned;
    /** The distinct races since the latest validation, or null. */
    private @Nullable Pending races;
    private boolean isListed;
    private @Nullable DetsimOptimisticRead next;

    private record Pending(DetsimRace race, long key, @Nullable Pending earlier) {
    }

    private DetsimOptimisticRead(DetsimRaceClock reader, StampedLock lock, long stamp) {
        this.reader = reader;
        this.lock = lock;
        this.stamp = stamp;
    }

    /** Follows a method that returns a stamp for an optimistic read. */
    public static void begin(long stamp, Object lock) {
        DetsimRaceClock me = DetsimRaces.looking == 0 ? null : DetsimRaces.me();
        if (me != null) {
            abandon(me);
            me.optimistic = new DetsimOptimisticRead(me, (StampedLock) lock, stamp);
            me.thread.world.races.tick(me);
        }
    }

    /** Precedes a method that validates a stamp. The reads of a valid stamp happen before the next writer, as under a read lock. */
    public static void validate(Object lock) {
        DetsimRaceClock me = DetsimRaces.looking == 0 ? null : DetsimRaces.me();
        DetsimOptimisticRead read = me == null ? null : me.optimistic;
        if (me == null || read == null || read.lock != lock) {
            return;
        }
        DetsimRaceTable races = me.thread.world.races;
        read.races = null;
        if (read.isValid()) {
            races.tell(me, races.synchronizer(lock).news(DetsimRaceTable.VOLATILES, true));
        } else {
            read.hasFailedValidation = true;
            me.optimistic = null;
            races.tick(me);
        }
    }

    /** Precedes a validation whose result checked code discards. */
    public static void discard() {
        DetsimRaceClock me = DetsimRaces.looking == 0 ? null : DetsimRaces.me();
        if (me != null) {
            abandon(me);
        }
    }

    private boolean isValid() {
        DetsimMode.enterReal();
        try {
            return lock.validate(stamp);
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** Returns whether a race with one of its reads is harmless, or may still turn out to be. With a valid stamp, the writer has no lock. */
    boolean explains(DetsimRace found, long key) {
        if (hasFailedValidation || isAbandoned || isValid()) {
            return hasFailedValidation;
        }
        Pending same = races;
        while (same != null && same.key != key) {
            same = same.earlier;
        }
        races = same == null ? new Pending(found, key, races) : races;
        if (!isListed) {
            isListed = true;
            next = reader.thread.world.races.doubtful;
            reader.thread.world.races.doubtful = this;
        }
        return true;
    }

    /** Ends the optimistic read of a thread or task, if it has one. */
    static void abandon(DetsimRaceClock clock) {
        DetsimOptimisticRead read = clock.optimistic;
        clock.optimistic = null;
        if (read != null) {
            read.isAbandoned = true;
            for (Pending each = read.races; each != null; each = each.earlier) {
                DetsimRaceAccesses.report(clock, each.race);
            }
        }
    }

    /** Ends the reads of the threads that have ended by themselves. A killed thread may have been about to validate its stamp. */
    static void abandonAll(DetsimRaceTable races) {
        for (DetsimOptimisticRead read = races.doubtful; read != null; read = read.next) {
            if (read.reader.optimistic == read && !read.reader.thread.dead) {
                abandon(read.reader);
            }
        }
    }
}
