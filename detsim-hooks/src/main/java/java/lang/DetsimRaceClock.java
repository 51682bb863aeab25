package java.lang;

/**
 * The vector clock of a thread, or of a task that a pool runs on that thread: up to which time it has seen what each of the others did. Its own
 * time moves on whenever others may learn of it. Clocks that come after many others share the time of an earlier one, which
 * loses races and accuses nobody.
 */
final class DetsimRaceClock {
    static final int[] NOTHING = {};
    final DetsimContinuation thread;
    /** The process: what two processes share belongs to the test, and is no race of the code under test. */
    final Object process;
    final int slot;
    /** Shared by a thread and its tasks. */
    final DetsimRaceSampler.Burst burst;
    int time;
    /** The times of the others. The array never changes, as it is handed on. */
    int[] times = NOTHING;
    /** How often everything was declared to be in order that it knows of. */
    int floors;
    /** What the field has now that it is going to write. */
    Object overwrites = DetsimStaleReads.NONE;
    /** What it sees of the field that it reads, if not the latest value. */
    Object sees = DetsimStaleReads.NONE;
    /** The vector clock of the write that its current read races with, or null. */
    int[] readsFrom;
    /** The latest object that it has received through a race without the guarantee of final fields, or null. */
    Object received;
    /** The latest value of the field that holds a stale value for the current read, or null. */
    DetsimRaceValue latest;
    /** The object of that field, or null. */
    Object substitutedIn;
    /** Whether it has passed a release fence. */
    boolean hasReleaseFence;
    /** Whether it is in a call of {@code LockSupport.unpark} that orders nothing. */
    boolean unparks;
    /** The monitor that it waits on, until it does something else. */
    Object waitsOn;
    /** The method handle through which it is about to access a volatile field, or null. */
    java.lang.invoke.MethodHandle volatileHandle;
    /** The innermost call of {@link DetsimUnorderedCalls} that it is in, or null. */
    DetsimUnorderedCalls.Frame frame;
    /** Whether only the JDK's code has run in such a call so far. */
    boolean isUnordered;
    /** The times that it has learned during such a call, from others of that kind. */
    int[] unpromised = NOTHING;
    /** The optimistic read that it has begun last, or null. */
    DetsimOptimisticRead optimistic;
    /** For a task, the clock that its thread had before; otherwise null. */
    DetsimRaceClock outer;
    /** For a task, its object, and its position among the tasks of the world, from 1. */
    Object task;
    int taskNumber;
    /** For a task of a pool with one thread, that pool; otherwise null. */
    Object serialPool;
    /** Whether this task has used a thread-local variable, or the identity of its thread. */
    boolean usesThread;

    DetsimRaceClock(DetsimContinuation thread, int slot) {
        this.thread = thread;
        process = thread.view.statics;
        this.slot = slot;
        burst = thread.clock == null ? new DetsimRaceSampler.Burst() : thread.clock.burst;
    }

    /** Until when it knows what another one did. */
    int known(int other) {
        int told = at(times, other);
        return other == slot ? Math.max(time, told) : told;
    }

    /** Whether another thread of its process did something at that time that it does not know of. */
    boolean racesWith(DetsimRaceClock other, int then) {
        return then > known(other.slot) && then > at(unpromised, other.slot) && process == other.process;
    }

    boolean knows(int[] others) {
        for (int i = 0; others != times && i < others.length; i++) {
            if (known(i) < others[i]) {
                return false;
            }
        }
        return true;
    }

    void learn(int[] others) {
        if (!knows(others)) {

            times = join(times, others);
        }
    }

    /** Learns all that another clock knows, and what that one has done. */
    void learn(DetsimRaceClock other) {
        learn(other.times);
        learn(other.slot, other.time);
    }

    /** Like {@link #learn}, but for {@link #unpromised}. */
    void overhear(int[] others, int other, int until) {
        unpromised = with(join(unpromised, others), other, until);
    }

    void learn(int other, int until) {
        if (known(other) < until) {

            times = with(times, other, until);
        }
    }

    private static int at(int[] times, int slot) {
        return slot < times.length ? times[slot] : 0;
    }

    /** The later of each two times. */
    static int[] join(int[] one, int[] other) {
        for (int i = 0; i < other.length; i++) {
            if (other[i] > at(one, i)) {
                int[] both = copy(one, Math.max(one.length, other.length));
                for (; i < other.length; i++) {
                    both[i] = Math.max(both[i], other[i]);
                }
                return both;
            }
        }
        return one;
    }

    /** The times with at least this one for a thread. */
    static int[] with(int[] times, int slot, int time) {
        if (at(times, slot) >= time) {
            return times;
        }
        int[] more = copy(times, Math.max(times.length, slot + 1));
        more[slot] = time;
        return more;
    }

    /** Unlike {@code Arrays.copyOf}, this calls no hook. */
    static int[] copy(int[] times, int length) {
        int[] copy = new int[length];
        System.arraycopy(times, 0, copy, 0, times.length);
        return copy;
    }
}
