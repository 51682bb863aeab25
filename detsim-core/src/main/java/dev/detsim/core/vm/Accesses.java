package dev.detsim.core.vm;

import dev.detsim.core.schedule.AccessRate;
import dev.detsim.core.schedule.BusyThreads;
import dev.detsim.core.schedule.Schedule;
import dev.detsim.core.schedule.SparsePoints;
import dev.detsim.core.schedule.WaitingLoops;
import dev.detsim.core.trace.Point;
import org.jspecify.annotations.Nullable;

/** Scheduling points before accesses to memory, each of which is asked for when a thread has made those that it was granted. */
public final class Accesses {
    private final Stepper stepper;
    private final WaitingLoops loops;
    private final AccessRate rate;
    private final BusyThreads busy;
    private final SparsePoints sparse;
    /** The thread of the test body, which is the first of the world. */
    private @Nullable SimThread test;

    Accesses(Stepper stepper, Schedule schedule) {
        this.stepper = stepper;
        loops = stepper.turns.loops();
        rate = schedule.accesses();
        busy = schedule.busy();
        sparse = schedule.sparse();
    }

    /** Grants a new thread its first accesses. */
    void created(SimThread t) {
        if (test == null) {
            test = t;
        }
        grant(t);
    }

    /**
     * Grants the thread its next accesses. Drawn from its own stream, since a thread may come by here where only the first world of a JVM
     * does.
     */
    private void grant(SimThread t) {
        long points = t.drawn(DetsimRandom.ACCESSES) - t.earlierGrants;
        long random = t.draw(DetsimRandom.ACCESSES);
        t.hasSparsePoints = mayHaveSparsePoints(t);
        int next = t.hasSparsePoints ? sparse.next(t.state, random) : busy.grant(t.state, rate.next(points, random));
        t.state.granted(next + 1);
        t.granted += next - t.accesses;
        t.accesses = next;
    }

    /** The process of the test body is exempt, because most races are tested there and it is usually the only busy one. */
    private boolean mayHaveSparsePoints(SimThread t) {
        return sparse.appliesTo(t.state, stepper.turns) && test != null && t.process != test.process;
    }

    /** Gives a thread its usual points back if it has waited, or is no longer alone in its process. */
    void review(SimThread t) {
        if (t.hasSparsePoints && t.makesRoom() && !mayHaveSparsePoints(t)) {
            grant(t);
        }
    }

    private void grantAtPoint(SimThread t) {
        grant(t);
        if (t.hasSparsePoints) {
            stepper.clock.passUpToTimer(t.accesses * SparsePoints.NANOS_PER_ACCESS);
        }
    }

    /** Makes the thread's scheduling points as frequent as those of a new thread. */
    public void restart(SimThread t) {
        t.earlierGrants = t.drawn(DetsimRandom.ACCESSES);
        grant(t);
    }

    /** Others may run before the next access, if they see it; the thread may be killed. */
    public void shared(SimThread t, int site, boolean isSeen) {
        if (t.accesses >= 0) {
            visit(t, isSeen);
            return;
        }
        grantAtPoint(t);
        if (t.state.isAnyOfProcessDelayed() || test != null && test.sleeps && t.process == test.process) {
            busy.accessedDuringSleep(t.state, site, t.accesses + 1, stepper.clock);
        }
        if (loops.isTurnByAccesses(t.state, rate.weight(t.accesses))) {
            stepper.spin(t);
        } else if (isSeen) {
            stepper.point(t, Point.ACCESS);
        }
        endIfDead(t);
    }

    /** The same in plain memory. */
    public void plain(SimThread t) {
        if (t.accesses >= 0) {
            visit(t, true);
            return;
        }
        grantAtPoint(t);
        loops.plainAccesses(rate.weight(t.accesses));
        stepper.point(t, Point.ACCESS);
        endIfDead(t);
    }

    /** Handles an access that is no scheduling point for the strategy, but at whose site the thread may be delayed. */
    private void visit(SimThread t, boolean isSeen) {
        if (isSeen) {
            stepper.visit(t);
        }
        endIfDead(t);
    }

    private void endIfDead(SimThread t) {
        if (t.dead) {
            throw t.world.deathOf(t);
        }
    }
}
