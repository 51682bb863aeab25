package dev.detsim.core.schedule;

import dev.detsim.core.plan.HoldUp;
import java.util.Iterator;

/** Counts scheduling points, and knows at which of them a thread is held up while the others go on. */
public final class HoldUpCounter {
    private static final ComingHoldUp NEVER = new ComingHoldUp(Long.MAX_VALUE / 2, 0, 0, false);
    private final Iterator<ComingHoldUp> coming;
    private ComingHoldUp next;
    /** The number of the point to which a thread has come, from 0 on. */
    private long point = -1;
    private long firstPoint;
    private long firstTime;

    /** Those to come. */
    HoldUpCounter(Iterator<ComingHoldUp> coming) {
        this.coming = coming;
        await(0);
    }

    private void await(long now) {
        next = coming.hasNext() ? coming.next() : NEVER;
        firstPoint = point + 1 + next.points();
        firstTime = now + next.pause();
    }

    /** A thread has come to a scheduling point at this virtual time: is it held up there? */
    public boolean isDue(long now) {
        return ++point >= firstPoint && now >= firstTime;
    }

    /** The one that is due now. */
    public HoldUp take(long now) {
        HoldUp due = new HoldUp(point, next.nanos(), next.withProcess());
        await(now);
        return due;
    }
}
