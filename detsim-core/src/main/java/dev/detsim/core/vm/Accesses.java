package dev.detsim.core.vm;

import dev.detsim.core.schedule.AccessRate;
import dev.detsim.core.schedule.WaitingLoops;
import dev.detsim.core.trace.Point;

/** Scheduling points before accesses to memory, each of which is asked for when a thread has made those that it was granted. */
public final class Accesses {
    private final Stepper stepper;
    private final WaitingLoops loops;
    private final AccessRate rate;

    Accesses(Stepper stepper, AccessRate rate) {
        this.stepper = stepper;
        loops = stepper.turns.loops();
        this.rate = rate;
    }

    /**
     * Grants the thread its next accesses. Drawn from its own stream, since a thread may come by here where only the first world of a JVM
     * does.
     */
    void grant(SimThread t) {
        int next = rate.next(t.drawn(DetsimRandom.ACCESSES) - t.earlierGrants, t.draw(DetsimRandom.ACCESSES));
        t.granted += next - t.accesses;
        t.accesses = next;
    }

    /** Makes the thread's scheduling points as frequent as those of a new thread. */
    public void restart(SimThread t) {
        t.earlierGrants = t.drawn(DetsimRandom.ACCESSES);
        grant(t);
    }

    /** Others may run before the next access, if they see it; the thread may be killed. */
    public void shared(SimThread t, boolean isSeen) {
        grant(t);
        if (loops.isTurnByAccesses(t.state, rate.weight(t.accesses))) {
            stepper.spin(t);
        } else if (isSeen) {
            stepper.point(t, Point.ACCESS);
        }
        endIfDead(t);
    }

    /** The same in plain memory. */
    public void plain(SimThread t) {
        grant(t);
        loops.plainAccesses(rate.weight(t.accesses));
        stepper.point(t, Point.ACCESS);
        endIfDead(t);
    }

    private void endIfDead(SimThread t) {
        if (t.dead) {
            throw t.world.deathOf(t);
        }
    }
}
