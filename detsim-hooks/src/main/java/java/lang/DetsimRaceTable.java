package java.lang;

import java.util.function.LongSupplier;

/**
 * What the threads of one world know of each other, and who accessed what last (after FastTrack, Flanagan and Freund 2009). One thread runs at a
 * time, so that it needs no lock. When it grows too large it declares all that was done before what follows, and forgets it: that loses
 * races, and accuses nobody.
 */
final class DetsimRaceTable {
    /** The variable that stands for all volatile fields and elements of an object. A single field has its offset, which is positive. */
    static final int VOLATILES = 0;
    /** The variable for an object's monitor. */
    static final int MONITOR = -1;
    /** The variable for the submission of a task. */
    static final int SUBMISSION = -2;
    /** The variable through which the tasks of a pool with one thread follow each other. */
    static final int SERIES = -3;

    private static final int MOST = 1 << 18;
    /** The number of times in a vector clock, and how many of them the tasks take in turn. */
    private static final int SLOTS = 1 << 10;
    private static final int TASK_SLOTS = 64;
    private static final int STALE_READS = 4;

    /** Who is told of what is found. */
    final DetsimRace.Witness witness;
    /** Random numbers for stale reads, or null if there are none. */
    final LongSupplier draws;
    final DetsimRaceSampler sampler;
    final DetsimShadowMemory memory = new DetsimShadowMemory();
    final DetsimFieldOffsets offsets = new DetsimFieldOffsets();

    /** The pairs of lines that have accessed the same memory from different threads or tasks, in their order. */
    final DetsimHashedSet sharing = new DetsimHashedSet(1 << 14);
    /** The races that the witness knows. */
    final DetsimLongSet reported = new DetsimLongSet();
    /** The optimistic reads that have had a race, the latest first. */
    DetsimOptimisticRead doubtful;
    /** The races for which a cache was computed twice, the latest first; one for each field. */
    DetsimCaches.Recomputed recomputed;
    private DetsimShadowTable synchronizers = new DetsimShadowTable();
    /** The time of each thread. */
    private int[] newest = DetsimRaceClock.NOTHING;
    /** The time of the latest recorded access of each thread. */
    private int[] accessed = DetsimRaceClock.NOTHING;
    private int slots;
    private final int[] taskSlots = new int[TASK_SLOTS];
    private int tasks;
    /** What the network and the disks hand on. */
    private final DetsimRaceNews devices = new DetsimRaceNews();
    /** What came before all that is remembered. */
    private int[] floor = DetsimRaceClock.NOTHING;
    private int floors;

    DetsimRaceTable(DetsimRace.Witness witness, LongSupplier draws, boolean isExact) {
        this.witness = witness;
        this.draws = draws;
        sampler = new DetsimRaceSampler(isExact);
    }

    /** Whether a read that could be stale is: one of {@value #STALE_READS}. */
    boolean isStale() {
        return Math.floorMod(draws.getAsLong(), STALE_READS) == 0;
    }

    /**
     * Returns whether a thread's accesses need no record. The only live thread cannot race with one that it starts later. Nor can it race with
     * an earlier one, once it knows all recorded accesses. A stale read needs every write.
     */
    boolean isAlone(DetsimContinuation thread) {
        DetsimRaceClock clock = thread.clock;
        return draws == null && thread.world.liveThreads == 1
                && (clock == null || (clock.task == null && clock.knows(accessed)));
    }

    /** Notes that an access of a thread or task is recorded. */
    void records(DetsimRaceClock by) {
        accessed[by.slot] = by.time;
    }

    /** The clock of a thread, or of the task that it runs, which knows all that is forgotten. */
    DetsimRaceClock clockOf(DetsimContinuation thread) {
        DetsimRaceClock clock = thread.clock;
        if (clock == null) {
            clock = new DetsimRaceClock(thread, newSlot());
            thread.clock = clock;
            tick(clock);
        }
        if (clock.floors != floors) {
            clock.floors = floors;
            clock.learn(floor);
            tick(clock);
        }
        return clock;
    }

    /** Gives a thread the clock of a new task, which knows nothing yet. */
    DetsimRaceClock beginTask(DetsimRaceClock outer, Object task) {
        if (tasks < TASK_SLOTS) {
            taskSlots[tasks] = newSlot();
        }
        DetsimRaceClock clock = new DetsimRaceClock(outer.thread, taskSlots[tasks & TASK_SLOTS - 1]);
        clock.outer = outer;
        clock.task = task;
        clock.taskNumber = ++tasks;
        outer.thread.clock = clock;
        tick(clock);
        return clockOf(outer.thread);
    }

    private int newSlot() {
        int slot = slots++ & SLOTS - 1;
        if (slot >= newest.length) {
            newest = DetsimRaceClock.copy(newest, Math.max(16, slot * 2));
            accessed = DetsimRaceClock.copy(accessed, newest.length);
        }
        return slot;
    }

    void tick(DetsimRaceClock clock) {
        clock.time = ++newest[clock.slot];
    }

    /** All that was done comes before all that follows. */
    private void orderAll() {
        floor = newest.clone();
        floors++;
        synchronizers = new DetsimShadowTable();
    }

    /** The caller learns what others did before they released the object. */
    void acquire(DetsimRaceClock by, Object o, int variable) {
        DetsimShadow shadow = findSynchronizer(o);
        if (shadow != null) {
            shadow.acquire(by, variable);
        }
    }

    /** Those who acquire the object learn what the caller has done. */
    void release(DetsimRaceClock by, Object o, int variable) {
        tell(by, synchronizer(o).news(variable, by.isUnordered));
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
        } else if (by != clock && !by.unparks) {
            if (clock.isUnordered) {
                clock.overhear(by.times, by.slot, by.time);
            } else {
                clock.learn(by);
            }
            tick(by);
        }
    }

    /** The caller learns all that anybody has handed on. */
    void knowAll(DetsimRaceClock by) {
        int[] told = newest.clone();
        for (int i = 0; i < told.length; i++) {
            told[i]--;
        }
        if (by.isUnordered) {
            by.overhear(told, by.slot, 0);
        } else {
            by.learn(told);
        }
    }

    /** Returns null for an object that has never been released. One without a hash is not given one for nothing. */
    DetsimShadow findSynchronizer(Object o) {
        return DetsimHashes.stored(o) == 0 ? null : synchronizers.find(o, DetsimHashHooks.identityHash(o));
    }

    /** The VM is asked for the hash of the object, since only it knows where that is while threads wait for the monitor. */
    DetsimShadow synchronizer(Object o) {
        int hash = DetsimHashHooks.identityHash(o);
        DetsimShadow shadow = synchronizers.find(o, hash);
        if (shadow == null) {
            if (synchronizers.size() >= MOST) {
                orderAll();
            }
            shadow = new DetsimShadow(o, hash);
            synchronizers.add(shadow);
        }
        return shadow;
    }
}
