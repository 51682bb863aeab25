package dev.detsim.core.plan;

import java.util.HexFormat;

/**
 * A moment as older plans name it. Hints depend on details of the scheduler or the compiler, so they may select another moment than they
 * once did. A run follows them anyway, and its plan names the {@link Position} at which each delay happened.
 */
public sealed interface Hint extends Anchor {
    /** The scheduling point with this number, counted from 0 over all threads: {@code delay at 1207}. */
    record RunPoint(long point) implements Hint {
        @Override
        public String toString() {
            return "at " + point;
        }
    }

    /**
     * The scheduling point with this number, counted from 1 over all points and accesses of a thread such as {@code n1.2/7}. Shrinking uses
     * this form while it reorders threads, because that changes the visit numbers of a node.
     * Its line begins like {@code delay n1.2/7 at 12}.
     */
    record ThreadPoint(String thread, long point) implements Hint {
        @Override
        public String toString() {
            return thread + " at " + point;
        }
    }

    /**
     * The scheduling point at which a node's stack matches a place. {@code delay n1 before access 2 in Desk.take} is
     * the second access in that method that is a scheduling point. The run must reach it, like the place of a fault.
     */
    record AtPlace(String node, Place place) implements Hint {
        @Override
        public String toString() {
            return node + " " + place;
        }
    }

    /**
     * A visit to a site that is known only by a hash of two consecutive instructions.
     * Its line begins like {@code delay n1 at site 3fa2c1d0 visit 2}.
     *
     * @param visit from 1, or {@link Position#EVERY}
     */
    record SiteNumber(String node, int site, int visit) implements Hint {
        @Override
        public String toString() {
            return node + " at site " + HexFormat.of().toHexDigits(site) + " " + Position.words(visit);
        }
    }
}
