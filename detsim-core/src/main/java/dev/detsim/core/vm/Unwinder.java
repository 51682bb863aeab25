package dev.detsim.core.vm;

import dev.detsim.Leftover;
import dev.detsim.core.process.ProcessKilled;
import dev.detsim.core.process.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Kills the threads of a process by unwinding. While virtual time stands still, each dead thread runs once more, in the
 * order of the threads, and an error is thrown out of whatever it was blocked in, so that its locks are released. A
 * thread that waits for the monitor of a living owner stays until it gets it. A thread that swallows the error again
 * and again is left where it is, and reported if it holds a monitor.
 */
public final class Unwinder {
    private static final int MOST_DEATHS = 1000;
    private final Stepper stepper;
    private final Threads threads;
    private final DetsimVirtualThreads kernel = DetsimVirtualThreads.get();
    private final List<Leftover> givenUp = new ArrayList<>();
    /** The threads that are to end, by their numbers. */
    private final NavigableMap<Integer, SimThread> dying = new TreeMap<>();
    private final ProcessKilled death = new ProcessKilled();
    /** The killed processes that still have threads. */
    private final List<SimProcess> killed = new ArrayList<>();
    private boolean pending;

    Unwinder(Stepper stepper, Threads threads) {
        this.stepper = stepper;
        this.threads = threads;
    }

    /** Whether there is something to unwind before anything else happens. */
    public boolean isPending() {
        return pending;
    }

    /** Threads that could not be stopped. */
    public List<Leftover> givenUp() {
        return givenUp;
    }

    /** Marks all threads of a process dead. */
    public void kill(SimProcess process) {
        Threads.forEachOf(process, t -> {
            t.dead = true;
            dying.put(t.number, t);
            pending = true;
        });
    }

    /** Frees the memory of a killed process as soon as its last thread has ended. */
    public void releaseWhenGone(SimProcess process) {
        killed.add(process);
        releaseGone();
    }

    /** Frees the memory of those processes whose last thread has ended. */
    public void releaseGone() {
        if (killed.isEmpty()) {
            return;
        }
        DetsimMode.enterReal();
        try {
            for (SimProcess process : killed.stream().filter(one -> !one.state().hasThreads()).toList()) {
                killed.remove(process);
                threads.forgetEnded();
                stepper.deadlocks.forgetEnded();
                process.release();
            }
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** A process that was killed has made a thread. */
    void created(SimThread t) {
        dying.put(t.number, t);
    }

    /**
     * Lets the dead threads end, as far as they can. A step of a pinned thread passes the baton: the loop of its carrier then
     * goes on here, which is why nothing is kept between two steps.
     */
    void unwind(DetsimCarrier me) {
        boolean progress = true;
        while (progress) {
            progress = false;
            int made = threads.made();
            for (Map.Entry<Integer, SimThread> next = dying.firstEntry(); next != null && next.getKey() < made; next =
                    dying.higherEntry(next.getKey())) {
                progress |= next.getValue().linked && unwind(me, next.getValue());
            }
            dying.values().removeIf(t -> !t.linked);
        }
        pending = false;
        releaseGone();
    }

    private boolean unwind(DetsimCarrier me, SimThread t) {
        if (t.parkedOn == null && t.pinnedOn == null && kernel.isNew(t)) {
            drop(t);
            return true;
        }
        if (t.deaths > MOST_DEATHS) {
            giveUp(t);
            return true;
        }
        if (!stepper.baton.unpark(t) && t.pinnedOn == null) {
            kernel.wake(t);
        }
        return (t.pinnedOn != null || kernel.isRunnable(t)) && step(me, t);
    }

    private boolean step(DetsimCarrier me, SimThread t) {
        int deaths = t.deaths;
        stepper.turns.runsToEnd(t.state);
        stepper.stepOf(me, t);
        return !t.linked || t.deaths != deaths;
    }

    private void drop(SimThread t) {
        kernel.cancelTimer(t);
        stepper.turns.ended(t.state);
        threads.unlink(t);
        t.ended = true;
    }

    /** Gives a thread up: it stays where it is, and only the locks that it holds could matter to others. */
    private void giveUp(SimThread t) {
        if (ThreadReport.holdsMonitor(t)) {
            givenUp.add(ThreadReport.leftover(threads, t));
        }
        drop(t);
    }

    /** The error that ends a dead thread; one that has met it too often never comes back from here. */
    public Error deathOf(SimThread t) {
        if (++t.deaths > MOST_DEATHS) {
            giveUp(t);
            kernel.abandonSelf(t);
        }
        return death;
    }

    /** Ends the calling thread if its process was killed. */
    public void endIfDead(SimThread t) {
        if (t.dead) {
            throw deathOf(t);
        }
    }
}
