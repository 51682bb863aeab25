package java.lang;

/**
 * What a thread of a world knows of the others, for {@link DetsimRaceTable}: up to which time it has seen what each of them did. Its own
 * time moves on whenever others may learn of it. Threads that come after many others share the time of an earlier one, which
 * loses races and accuses nobody.
 */
final class DetsimRaceClock {
    static final int[] NOTHING = {};
    /** How many times there are. */
    private static final int SLOTS = 1 << 10;
    final DetsimContinuation thread;
    /** The process: what two processes share belongs to the test, and is no race of the code under test. */
    final Object process;
    final int slot;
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
    /** The monitor that it waits on, until it does something else. */
    Object waitsOn;
    /** The method handle through which it is about to access a volatile field, or null. */
    java.lang.invoke.MethodHandle volatileHandle;
    /** The standard stream whose monitor it holds in order to print, or null. */
    Object printsOn;
    /** How many times it has entered that monitor. */
    int printDepth;
    /** Whether the program's code has accessed memory under that monitor. */
    boolean accessedInPrint;

    DetsimRaceClock(DetsimContinuation thread) {
        this.thread = thread;
        process = thread.view.statics;
        slot = thread.number & SLOTS - 1;
    }

    /** Until when it knows what another one did. */
    int known(int other) {
        int told = at(times, other);
        return other == slot ? Math.max(time, told) : told;
    }

    /** Whether another thread of its process did something at that time that it does not know of. */
    boolean racesWith(DetsimRaceClock other, int then) {
        return then > known(other.slot) && process == other.process;
    }

    boolean knows(int[] others) {
        for (int i = 0; i < others.length; i++) {
            if (known(i) < others[i]) {
                return false;
            }
        }
        return true;
    }

    void learn(int[] others) {
        times = join(times, others);
    }

    void learn(int other, int until) {
        times = with(times, other, until);
    }

    private static int at(int[] times, int slot) {
        return slot < times.length ? times[slot] : 0;
    }

    /** The later of each two times. */
    static int[] join(int[] one, int[] other) {
        for (int i = 0; i < other.length; i++) {
            if (other[i] > at(one, i)) {
                int[] both = java.util.Arrays.copyOf(one, Math.max(one.length, other.length));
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
        int[] more = java.util.Arrays.copyOf(times, Math.max(times.length, slot + 1));
        more[slot] = time;
        return more;
    }
}
