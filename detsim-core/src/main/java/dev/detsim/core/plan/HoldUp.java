package dev.detsim.core.plan;

import dev.detsim.core.trace.Disturbance;
import java.util.Optional;

/**
 * A thread is held up while others go on, as data: at a scheduling point, which is named by its number or by the code.
 *
 * @param who         whom it strikes: a thread, such as {@code n1.2/7}; or the node of a place or visit; or, if it is empty, whoever comes to the point
 * @param point       the number of the point: of those of that thread, with all accesses, from 1 on; or of those of all threads, from 0 on; 0 at
 *                    a place
 * @param place       the place in the code of the program before which it happens, in place of the number
 * @param nanos       for how long, in virtual nanoseconds
 * @param withProcess whether all threads of its process are held up, as by a collection that stops them
 * @param next        the thread that goes on at once in its place, if that is all; then the time is 0
 * @param visit       the visit of a node to a site at which it happens, in place of the number
 */
public record HoldUp(String who, long point, Optional<Place> place, long nanos, boolean withProcess,
        Optional<String> next, Optional<Visit> visit) implements Disturbance {
    /** One without a visit. Result files of earlier versions are read with this constructor. */
    public HoldUp(String who, long point, Optional<Place> place, long nanos, boolean withProcess,
            Optional<String> next) {
        this(who, point, place, nanos, withProcess, next, Optional.empty());
    }

    /** One of whoever comes to a point, counted over all threads. */
    public HoldUp(long point, long nanos, boolean withProcess) {
        this("", point, Optional.empty(), nanos, withProcess, Optional.empty());
    }

    /** One of a single thread. */
    public HoldUp(long point, long nanos) {
        this(point, nanos, false);
    }

    /** A thread makes room for another one. */
    public static HoldUp of(String thread, long point, String next) {
        return new HoldUp(thread, point, Optional.empty(), 0, false, Optional.of(next));
    }

    /** The same, named by a point of a thread. */
    public HoldUp at(String thread, long itsPoint) {
        return new HoldUp(thread, itsPoint, Optional.empty(), nanos, withProcess, next);
    }

    /** The same, named by a place that a node comes to. */
    public HoldUp before(String node, Place where) {
        return new HoldUp(node, 0, Optional.of(where), nanos, withProcess, next);
    }

    /** The same, named by a visit of a node. */
    public HoldUp at(String node, Visit when) {
        return new HoldUp(node, 0, Optional.empty(), nanos, withProcess, next, Optional.of(when));
    }

    @Override
    public String line() {
        return PlanText.line(this);
    }

    /** Whether it is that of whoever comes to its point. */
    public boolean isOfAnybody() {
        return who.isEmpty();
    }
}
