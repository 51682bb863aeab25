package java.lang;

import dev.detsim.hooks.Nullable;

/**
 * The latest write to one memory location, in a world with stale reads. It decides which reads return the previous value instead.
 *
 * <p>
 * A read can be stale only if the write does not happen before it (JLS 17.4.5). Three rules narrow this further:
 * <ul>
 * <li>A thread that has seen the new value never sees the old one again, as on every processor with coherent caches.
 * <li>A thread that receives an object with final references through a race sees all that was written before (JLS 17.5).
 * <li>A constructor's write can be missed only by a thread that has just received the object through a race.
 * </ul>
 */
final class DetsimLastWrite {
    private final DetsimRace.Access access;
    private final DetsimRaceClock writer;
    private final int time;
    private final boolean isInConstructor;
    /** The overwritten value; {@link DetsimStaleReads#NONE} if the location is not a field. */
    private final Object old;
    /** The vector clocks of this write and of the previous one. */
    private final int[] clock;
    private final int[] previousClock;
    /** For each thread, the time at which it first saw the new value through a race, or 0. */
    private int[] seenAt = DetsimRaceClock.NOTHING;
    /** The thread that keeps the old value, as if in a register, for as long as it has the vector clock {@link #staleClock}. */
    private @Nullable DetsimRaceClock staleReader;
    private int[] staleClock = DetsimRaceClock.NOTHING;

    private DetsimLastWrite(DetsimRaceClock by, String place, boolean isInConstructor, int[] previousClock) {
        this.isInConstructor = isInConstructor;
        this.previousClock = previousClock;
        access = new DetsimRace.Access(by.thread, 0, place, true);
        writer = by;
        time = by.time;
        old = by.overwrites;
        clock = DetsimRaceClock.with(by.times, by.slot, time);
    }

    /** Records a write that is about to happen. Each write gets its own time, so that a fence can order it. */
    static void write(DetsimRaceCell cell, DetsimRaceClock by, String place, boolean isInConstructor) {
        DetsimLastWrite previous = cell.lastWrite;
        cell.lastWrite = new DetsimLastWrite(by, place, isInConstructor,
                previous == null ? DetsimRaceClock.NOTHING : previous.clock);
        by.overwrites = DetsimStaleReads.NONE;
        by.thread.world.races.tick(by);
    }

    /** Decides what a read returns that is about to happen. */
    void read(Object owner, String memory, DetsimRaceClock by, String place) {
        if (!by.racesWith(writer, time) || isInConstructor && by.received != owner) {
            return;
        }
        if (old == DetsimStaleReads.NONE) {
            // No hook sees the value of an element, so it may have final fields.
            by.learn(owner instanceof Object[] ? clock : DetsimRaceClock.NOTHING);
        } else if (staleReader == by && staleClock == by.times || becomesStale(memory, by, place)) {
            staleReader = by;
            staleClock = by.times;
            by.sees = old;
            by.readsFrom = previousClock;
        } else {
            if (!wasSeen(by)) {
                seenAt = DetsimRaceClock.with(seenAt, by.slot, by.time);
            }
            by.readsFrom = clock;
        }
    }

    /** A race that the test ignores causes no stale reads. */
    private boolean becomesStale(String memory, DetsimRaceClock by, String place) {
        return by.thread.world.races.isStale() && !wasSeen(by) && DetsimRaceAccesses.report(by,
                new DetsimRace(memory, access, new DetsimRace.Access(by.thread, 0, place, false)));
    }

    /** Returns whether a read of the new value happens before the current step of this thread. */
    private boolean wasSeen(DetsimRaceClock by) {
        for (int slot = 0; slot < seenAt.length; slot++) {
            if (seenAt[slot] != 0 && by.known(slot) >= seenAt[slot]) {
                return true;
            }
        }
        return false;
    }
}
