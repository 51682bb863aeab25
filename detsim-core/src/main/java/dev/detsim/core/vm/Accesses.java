package dev.detsim.core.vm;

import dev.detsim.core.schedule.AccessRate;
import dev.detsim.core.schedule.CpuTime;
import dev.detsim.core.schedule.DelayBudget;
import dev.detsim.core.schedule.Schedule;
import dev.detsim.core.trace.Point;

/**
 * The scheduling points before memory accesses. A thread is granted a number of accesses, which the hooks count down without calling the
 * world. This class makes the grants, and reports what the hooks have counted to {@link CpuTime}.
 */
public final class Accesses {
    private final Stepper stepper;
    private final CpuTime cpu;
    private final AccessRate rate;

    Accesses(Stepper stepper, Schedule schedule) {
        this.stepper = stepper;
        cpu = stepper.turns.cpu();
        rate = schedule.accesses();
    }

    /** Grants a new thread its first accesses. */
    void created(SimThread t) {
        if (t.number == 0) {
            t.countNewSites();
        }
        grant(t);
    }

    /** Uses the thread's own random stream, because a thread can get here in code that only the first world of a JVM runs. */
    private void grant(SimThread t) {
        long points = t.drawn(DetsimRandom.ACCESSES) - t.earlierGrants;
        t.hasSparsePoints = rate.isSparse(t.state, stepper.turns);
        int next = rate.next(t.state, t.hasSparsePoints, points, t.draw(DetsimRandom.ACCESSES));
        t.granted += next - t.accesses;
        t.accesses = next;
    }

    /** Charges the work that the hooks have counted since the last call. Shared class initializers run once in a JVM, and are free. */
    void charge(SimThread t) {
        long count = t.granted - t.accesses - t.charged;
        if (count != 0 || t.hasLoopsOrNewSites()) {
            charge(t, count);
        }
    }

    private void charge(SimThread t, long count) {
        if (!t.isObserved() || t.dead) {
            return;
        }
        if (t.hasLeftLoop) {
            t.hasLeftLoop = false;
            t.state.stopsPolling();
            t.iterationCost.enable(false);
        }
        if (count > 0) {
            t.charged += count;
            cpu.work(t.state, count * t.accessNanos + t.hiddenAccesses * CpuTime.ACCESS_NANOS);
            t.hiddenAccesses = 0;
        }
        if (t.loopIterations > 0) {
            // An iteration without any counted work cannot have observed another thread.
            polled(t, Math.min(t.loopIterations, count + 1));
            t.loopIterations = 0;
        } else if (!t.state.isPolling()) {
            t.loop = 0; // An exception may have ended it.
            t.iterationCost.enable(false);
        }
        if (t.newSites > 0) {
            cpu.reachedNewSites(t.state, t.newSites);
            t.newSites = 0;
        }
    }

    private void polled(SimThread t, long iterations) {
        cpu.polled(t.state, iterations);
        t.iterationCost.enable(cpu.isLongStreak(t.state));
        cpu.lasted(t.state, iterations, t.iterationCost.take());
    }

    /**
     * Returns whether a thread computes, and no other could run even during the longest delay. The seed skips every delay of such a thread,
     * so its visits to sites need not be counted. They would only make a delay less likely when the same code later runs concurrently.
     */
    private boolean isAlone(SimThread t) {
        return t.state.isBusy() && !t.state.isPolling() && !stepper.turns.isAnyReady()
                && !stepper.turns.isAnyAtMonitor() && !stepper.clock.isTimerDueWithin(DelayBudget.CAPACITY);
    }

    /** Gives a thread its usual points and delays back if it has waited, or is no longer alone. */
    void review(SimThread t) {
        if (t.isAlone && t.isObserved() && !isAlone(t)) {
            t.setAlone(false);
        }
        if (t.hotSites != null && !t.state.isInLongComputation()) {
            t.hotSites = null;
        }
        if (t.hasSparsePoints && t.makesRoom() && !rate.isSparse(t.state, stepper.turns)) {
            grant(t);
        }
    }

    /** Makes the thread's scheduling points as frequent as those of a new thread. */
    public void restart(SimThread t) {
        t.earlierGrants = t.drawn(DetsimRandom.ACCESSES);
        t.state.progressed();
        t.hotSites = null;
        grant(t);
    }

    /** Handles an access to shared memory. {@code isSeen} tells whether other threads can see it. Throws if the thread is killed. */
    public void shared(SimThread t, boolean isSeen) {
        access(t, isSeen, CpuTime.ACCESS_NANOS);
    }

    /** Handles an access to plain memory. */
    public void plain(SimThread t) {
        access(t, true, 1);
    }

    private void access(SimThread t, boolean isSeen, int nanos) {
        try {
            pass(t, isSeen, nanos);
        } catch (StackOverflowError e) {
            // Only counts are lost. The access may be one that must not fail, such as the release of a lock.
        }
        if (t.dead) {
            throw t.world.deathOf(t);
        }
    }

    /** The hooks count both kinds of access together, so the one that ends a grant is the sample that sets the price of all. */
    private void pass(SimThread t, boolean isSeen, int nanos) {
        if (t.accesses < 0) {
            t.accessNanos = nanos;
            charge(t);
            grant(t);
            if (t.visits != null && !t.visits.isDue()) {
                t.setAlone(isAlone(t));
            }
            if (isSeen) {
                stepper.point(t, Point.ACCESS);
            }
            if (stepper.turns.isSliceOver(t.state) && !t.dead) {
                stepper.endSlice(t);
            }
        } else if (isSeen) {
            stepper.visit(t); // no point for the strategy, but the thread may be delayed at this site
        }
    }
}
