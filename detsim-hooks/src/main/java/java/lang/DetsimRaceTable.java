package java.lang;

import java.util.function.LongSupplier;

/**
 * What the threads of one world know of each other, and who accessed what last (after FastTrack, Flanagan and Freund 2009). One thread runs at a
 * time, so that it needs no lock. When it grows too large it declares all that was done before what follows, and forgets it: that loses
 * races, and accuses nobody.
 */
final class DetsimRaceTable {
    /** The cell of an object for all its volatile fields and elements. */
    static final int VOLATILES = 0;
    /** The cell of an object for its monitor. */
    static final int MONITOR = 1;
    private static final int MOST = 1 << 18;
    private static final int FIRST = 1 << 10;
    private static final int STALE_READS = 4;
    /** Who is told of what is found. */
    final DetsimRace.Witness witness;
    /** Random numbers for stale reads, or null if there are none. */
    final LongSupplier draws;
    private DetsimRaceCell[] cells = new DetsimRaceCell[FIRST];
    private int size;
    /** The time of each thread. */
    private int[] newest = DetsimRaceClock.NOTHING;
    /** What the network and the disks hand on. */
    private final DetsimRaceNews devices = new DetsimRaceNews();
    /** What came before all that is remembered. */
    private int[] floor = DetsimRaceClock.NOTHING;
    private int floors;

    DetsimRaceTable(DetsimRace.Witness witness, LongSupplier draws) {
        this.witness = witness;
        this.draws = draws;
    }

    /** Whether a read that could be stale is: one of {@value #STALE_READS}. */
    boolean isStale() {
        return Math.floorMod(draws.getAsLong(), STALE_READS) == 0;
    }

    /** The clock of a thread, which knows all that is forgotten. */
    DetsimRaceClock clockOf(DetsimContinuation thread) {
        DetsimRaceClock clock = thread.clock;
        if (clock == null) {
            clock = new DetsimRaceClock(thread);
            thread.clock = clock;
            if (clock.slot >= newest.length) {
                newest = java.util.Arrays.copyOf(newest, Math.max(16, clock.slot * 2));
            }
            tick(clock);
        }
        if (clock.floors != floors) {
            clock.floors = floors;
            clock.learn(floor);
            tick(clock);
        }
        return clock;
    }

    void tick(DetsimRaceClock clock) {
        clock.time = ++newest[clock.slot];
    }

    /** All that was done comes before all that follows. */
    private void orderAll() {
        floor = newest.clone();
        floors++;
        cells = new DetsimRaceCell[FIRST];
        size = 0;
    }

    /** The caller learns what others did before they released the object. */
    void acquire(DetsimRaceClock by, Object o, int part) {
        // An object without a hash has never been released, and is not given one for nothing.
        DetsimRaceCell cell = DetsimHashes.stored(o) == 0 ? null : find(o, null, part, hash(o, null, part));
        if (cell != null) {
            cell.news.hear(by);
        }
    }

    /** Those who acquire the object learn what the caller has done. */
    void release(DetsimRaceClock by, Object o, int part) {
        DetsimRaceCell cell = cell(o, null, part);
        if (cell.news == null) {
            cell.news = new DetsimRaceNews();
        }
        tell(by, cell.news);
    }

    void tell(DetsimRaceClock by, DetsimRaceNews news) {
        news.tell(by);
        tick(by);
    }

    /** The caller uses the network or a disk. */
    void device(DetsimRaceClock by) {
        devices.hear(by);
        tell(by, devices);
    }

    /** A thread is woken, by another one or by a device; who begins without a thread that started it comes after all. */
    void woken(DetsimRaceClock by, DetsimContinuation thread) {
        if (by == null && thread.clock == null) {
            orderAll();
        }
        DetsimRaceClock clock = clockOf(thread);
        if (by == null) {
            devices.hear(clock);
        } else if (by != clock) {
            clock.learn(by.times);
            clock.learn(by.slot, by.time);
            tick(by);
        }
    }

    /** The caller sees that a thread has ended. */
    void seen(DetsimRaceClock by, DetsimRaceClock ended) {
        by.learn(ended.times);
        by.learn(ended.slot, ended.time);
    }

    /** The caller learns all that anybody has handed on. */
    void knowAll(DetsimRaceClock by) {
        int[] told = newest.clone();
        for (int i = 0; i < told.length; i++) {
            told[i]--;
        }
        by.learn(told);
    }

    /** The cell of a place, made if it is new. */
    DetsimRaceCell cell(Object o, String memory, int index) {
        int hash = hash(o, memory, index);
        DetsimRaceCell cell = find(o, memory, index, hash);
        return cell != null ? cell : put(o, memory, index, hash);
    }

    /** The VM is asked for the hash of the object, since only it knows where that is while threads wait for the monitor. */
    private static int hash(Object o, String memory, int index) {
        int hash =
                (DetsimHashHooks.identityHash(o) + (memory == null ? 0 : memory.hashCode()) + index * 31) * 0x9E3779B9;
        return hash ^ hash >>> 15;
    }

    private DetsimRaceCell find(Object o, String memory, int index, int hash) {
        DetsimRaceCell cell = cells[hash & cells.length - 1];
        while (cell != null && !(cell.hash == hash && cell.is(o, memory, index))) {
            cell = cell.next;
        }
        return cell;
    }

    private DetsimRaceCell put(Object o, String memory, int index, int hash) {
        if (size >= MOST) {
            orderAll();
        } else if (size > cells.length) {
            grow();
        }
        size++;
        int slot = hash & cells.length - 1;
        cells[slot] = new DetsimRaceCell(o, memory, index, hash, cells[slot]);
        return cells[slot];
    }

    private void grow() {
        DetsimRaceCell[] more = new DetsimRaceCell[cells.length * 4];
        for (DetsimRaceCell first : cells) {
            for (DetsimRaceCell cell = first; cell != null;) {
                DetsimRaceCell next = cell.next;
                int slot = cell.hash & more.length - 1;
                cell.next = more[slot];
                more[slot] = cell;
                cell = next;
            }
        }
        cells = more;
    }
}
