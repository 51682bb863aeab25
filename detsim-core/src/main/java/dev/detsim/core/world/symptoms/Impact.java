package dev.detsim.core.world.symptoms;

import dev.detsim.core.driver.FaultImpacts;
import java.util.LinkedHashSet;
import java.util.Set;

/** What one fault has done, to which nodes, and when. Times are in virtual nanoseconds. */
final class Impact {
    static final long OPEN = Long.MAX_VALUE;

    /** The effects of faults, each of which can explain more failures than the one before. */
    enum Effect {
        /** It has met no packet. */
        NONE,
        /** Something has happened later, and nothing was lost. */
        DELAY,
        /** Connections have ended, and their processes hear of that. */
        END,
        /** Anything can have happened. */
        ANY
    }

    /** The link between two nodes, or one node if they are equal. */
    record Place(String one, String other) {
        boolean isNode() {
            return one.equals(other);
        }
    }

    final String fault;
    /** The time of its first effect. */
    long start;
    long end;
    /** The number of equal faults that are in force. */
    int count;
    /** The longest delay, as {@link FaultHistory} adds them up. */
    long delay;
    /** The time since which it keeps a packet or a process waiting, or {@link #OPEN}. */
    long holdsSince = OPEN;
    boolean isTracked;
    private final Set<Place> places = new LinkedHashSet<>();
    private Effect effect = Effect.NONE;

    Impact(String fault, long start, long end) {
        this.fault = fault;
        this.start = start;
        this.end = end;
    }

    void add(Effect more, Place place, long now) {
        isTracked = true;
        start = places.isEmpty() ? now : start;
        places.add(place);
        effect = more.compareTo(effect) > 0 ? more : effect;
    }

    Effect effect() {
        return isTracked ? effect : Effect.ANY;
    }

    Set<Place> places() {
        return isTracked ? places : Set.of(new Place(FaultImpacts.EVERYWHERE, FaultImpacts.EVERYWHERE));
    }

    /** Returns the longest delay so far, including one that is not over. */
    long delayAt(long now) {
        return holdsSince == OPEN ? delay : Math.max(delay, now - holdsSince);
    }

    /** Returns whether it can still be felt at a time. After a fault, exponential backoff can wait as long again. */
    boolean reaches(long time) {
        return end >= time || end - start >= time - end;
    }
}
