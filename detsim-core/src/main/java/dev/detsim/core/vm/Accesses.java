package dev.detsim.core.vm;

import dev.detsim.core.schedule.AccessRate;
import dev.detsim.core.schedule.BusyThreads;
import dev.detsim.core.schedule.WaitingLoops;
import dev.detsim.core.trace.Point;
import org.jspecify.annotations.Nullable;

/** Scheduling points before accesses to memory, each of which is asked for when a thread has made those that it was granted. */
public final class Accesses {
    private final Stepper stepper;
    private final WaitingLoops loops;
    private final AccessRate rate;
    private final BusyThreads busy;
    /** The thread of the test body, which is the first of the world. */
    private @Nullable SimThread test;

    Accesses(Stepper stepper, AccessRate rate, BusyThreads busy) {
        this.stepper = stepper;
        loops = stepper.turns.loops();
        this.rate = rate;
        this.busy = busy;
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
        int next = busy.grant(t.state,
                rate.next(t.drawn(DetsimRandom.ACCESSES) - t.earlierGrants, t.draw(DetsimRandom.ACCESSES)));
        t.granted += next - t.accesses;
        t.accesses = next;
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
        grant(t);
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
        grant(t);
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
