package dev.detsim.core.schedule;

import dev.detsim.core.time.Clock;

/**
 * Notices loops that only wait until something happens: who yields, spins, reads the clock, looks at memory or asks a device again and
 * again. Each more turn of such a loop lets others run, and time pass; else it would wait for ever.
 */
public final class WaitingLoops {
    /** What a turn takes while nobody else can run, in nanoseconds: what the loop waits for may be a timer. */
    private static final int TURN_TIME = 1_000;
    /** A thread that has waited in a loop for so many turns does nothing else. */
    private static final int MANY_TURNS = 1_000;
    /** A thread that makes more calls in vain than this is in a loop. */
    private static final int MANY_CALLS = 10_000;
    /** A step with more reads of the clock than this is a polling loop. */
    private static final int MANY_READS = 1_000;
    /** So is one with more accesses to shared memory: it would have ended if others could run. */
    private static final int MANY_ACCESSES = 10_000;
    /** Up to here it may as well compute, alone: its turns take no more time than that would. */
    private static final int MANY_COMPUTED = 3_000_000;
    /** After that, an access takes no more than this, in nanoseconds: a minute for six million. */
    private static final long LONGEST_ACCESS = 10_000;
    /** In plain memory, who makes so many may as well compute: that takes the time that it would on a real machine, in nanoseconds. */
    private static final int MANY_PLAIN = 10_000_000;
    private final ReadySet ready;
    private final Clock clock;
    private int reads;
    private int accesses;
    /** What the next turn may take at most, in nanoseconds. */
    private long longest = Long.MAX_VALUE;
    private int plain;
    /** How often this step has made many accesses to plain memory. */
    private int rounds;

    WaitingLoops(ReadySet ready, Clock clock) {
        this.ready = ready;
        this.clock = clock;
    }

    /** A step begins. */
    void beginStep() {
        reads = 0;
        accesses = 0;
        plain = 0;
        rounds = 0;
    }

    /** Whether another read of the clock is a turn of a loop. */
    public boolean isTurnByRead() {
        return ++reads > MANY_READS;
    }

    /** Whether so many more accesses of a thread to shared memory are. */
    public boolean isTurnByAccesses(ThreadState t, int more) {
        accesses += more;
        if (accesses <= MANY_ACCESSES) {
            return false;
        }
        t.computed += more;
        if (t.computed <= MANY_COMPUTED) {
            t.idleTurns = 0;
        }
        longest = more * LONGEST_ACCESS;
        return true;
    }

    /**
     * Whether a call of a thread is. It is one that may wait for others, or tells what they have done, and answers at once: of a closed
     * socket, say, or a stream at its end. A loop of them does nothing that others could see, so that nothing else would end its step, or
     * take time.
     */
    public boolean isTurnByCall(ThreadState t) {
        if (++t.vainCalls <= MANY_CALLS) {
            return false;
        }
        t.idleTurns = t.vainCalls;
        return true;
    }

    /** Returns whether a thread's check of an open socket is a turn. Like an access, it may be part of a computation. */
    public boolean isTurnBySocketCheck(ThreadState t) {
        return ++t.socketChecks > MANY_COMPUTED && isTurnByCall(t);
    }

    /**
     * So many more accesses to plain memory take time if there were many. The longer it lasts, the likelier the thread waits, and the
     * faster time goes.
     */
    public void plainAccesses(int more) {
        plain += more;
        if (plain > MANY_PLAIN) {
            plain = 0;
            clock.passUpToTimer((long) MANY_PLAIN * ++rounds);
        }
    }

    /**
     * Another turn of a thread, which takes time if it is not {@code timeless}. The longer all who are ready have only waited, the longer a
     * turn takes, up to the next timer: what they wait for comes soon, and is not missed.
     */
    public void turn(ThreadState t, boolean timeless) {
        long most = longest;
        longest = Long.MAX_VALUE;
        int turns = ++t.idleTurns;
        for (int i = 0; turns > MANY_TURNS && i < ready.size(); i++) {
            turns = Math.min(turns, ready.get(i).idleTurns);
        }
        if (timeless) {
            return;
        }
        if (turns > MANY_TURNS) {
            clock.passUpToTimer(Math.min(most, (long) TURN_TIME * (turns / MANY_TURNS)));
        } else if (ready.size() == 0) {
            clock.pass(TURN_TIME);
        }
    }
}
