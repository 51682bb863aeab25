package dev.detsim.core.world.symptoms;

import dev.detsim.core.driver.FaultImpacts;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.world.symptoms.Impact.Effect;
import dev.detsim.core.world.symptoms.Impact.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Records the {@link Impact} of each fault, random or injected by the test itself. {@link Excuses} tells which failures they explain. */
public final class FaultHistory implements FaultImpacts {
    private static final long NEVER = Long.MIN_VALUE;

    private final Clock clock;
    private final List<Impact> impacts = new ArrayList<>();
    /** The lasting faults of the network, disks and calls, by their texts. */
    private final Map<String, Impact> inForce = new LinkedHashMap<>();
    /** The faults of the nodes that were killed, stopped or paused, and do not run again yet. */
    private final Map<String, Impact> disabled = new LinkedHashMap<>();
    private long latest = NEVER;
    private long latestResume = NEVER;
    /** The sum of the recent delays, and the time at which the last of them ends. */
    private long delays;
    private long delayedUntil;

    /** Creates a history without faults. */
    public FaultHistory(Clock clock) {
        this.clock = clock;
    }

    /** Notes the start or the end of a lasting fault, or a fault that takes no time. */
    public void add(Payload event) {
        latest = clock.now();
        if (event instanceof Payload.FaultChange change) {
            Impact impact = inForce.computeIfAbsent(change.fault(), fault -> begin(fault, Impact.OPEN));
            impact.count += change.begins() ? 1 : -1;
            if (impact.count <= 0) {
                inForce.remove(change.fault());
                end(impact);
            }
        } else if (!(event instanceof Payload.DataLoss)) { // That belongs to a power failure.
            begin(event.text(), latest);
        }
    }

    @Override
    public void addMomentary(String fault, String node) {
        latest = clock.now();
        // A loop can hit such a fault millions of times.
        Impact impact = !impacts.isEmpty() && impacts.getLast().fault.equals(fault) ? impacts.getLast()
                : begin(fault, latest);
        impact.end = latest;
        impact.add(Effect.ANY, new Place(node, node), latest);
    }

    /** Notes that a node is killed, stopped or paused. {@code kind} is a noun, such as {@code kill}. */
    void disable(String node, String kind, Effect effect) {
        latest = clock.now();
        Impact impact = begin(kind + " of " + node, Impact.OPEN);
        impact.add(effect, new Place(node, node), latest);
        impact.holdsSince = effect == Effect.DELAY ? latest : Impact.OPEN;
        Impact earlier = disabled.put(node, impact);
        if (earlier != null) {
            end(earlier);
        }
    }

    /** Notes that a node starts or resumes. */
    void enable(String node) {
        Impact impact = disabled.remove(node);
        if (impact != null) {
            latest = clock.now();
            latestResume = latest;
            end(impact);
        }
    }

    private Impact begin(String fault, long end) {
        impacts.add(new Impact(fault, clock.now(), end));
        return impacts.getLast();
    }

    private void end(Impact impact) {
        impact.end = clock.now();
        if (impact.holdsSince != Impact.OPEN) {
            addDelay(impact, impact.holdsSince, impact.end);
            impact.holdsSince = Impact.OPEN;
        }
    }

    /**
     * Adds up delays that follow each other closely, because one timeout can span many round trips. The sum is a leaky bucket, which stays low only
     * if the delays take less than one of {@link Excuses#FAR} parts of the time.
     */
    private void addDelay(Impact impact, long from, long until) {
        delays = Math.max(0, delays - Math.max(0, from - delayedUntil) / (Excuses.FAR - 1))
                + Math.max(0, until - Math.max(from, delayedUntil));
        delayedUntil = Math.max(delayedUntil, until);
        impact.delay = Math.max(impact.delay, Math.max(delays, until - from));
    }

    /** Returns the fault in force that has this text, or else that of the latest event. The end of a run has no events. */
    private Impact named(String fault) {
        Impact impact = inForce.get(fault);
        return impact != null ? impact
                : !impacts.isEmpty() && impacts.getLast().fault.equals(fault) ? impacts.getLast()
                        : begin(fault, clock.now());
    }

    private Impact affect(String fault, Effect effect, String one, String other) {
        Impact impact = named(fault);
        impact.add(effect, new Place(one, other), clock.now());
        return impact;
    }

    @Override
    public void track(String fault) {
        named(fault).isTracked = true;
    }

    @Override
    public void delays(String fault, String from, String to, long nanos) {
        addDelay(affect(fault, Effect.DELAY, from, to), clock.now(),
                clock.now() + Math.min(nanos, Long.MAX_VALUE - clock.now()));
    }

    @Override
    public void holds(String fault, String from, String to) {
        Impact impact = affect(fault, Effect.DELAY, from, to);
        impact.holdsSince = Math.min(impact.holdsSince, clock.now());
    }

    @Override
    public void resets(String fault, String node) {
        affect(fault, Effect.END, node, node);
    }

    @Override
    public void silences(String fault, String one, String other) {
        affect(fault, Effect.ANY, one, other).end = Impact.OPEN;
    }

    @Override
    public void disrupts(String fault, String one, String other) {
        affect(fault, Effect.ANY, one, other);
    }

    /** Returns all faults so far, the oldest first. */
    List<Impact> impacts() {
        return impacts;
    }

    /** Returns whether a packet or a process is being delayed now. */
    boolean isDelaying() {
        return clock.now() < delayedUntil || impacts.stream().anyMatch(impact -> impact.holdsSince != Impact.OPEN);
    }

    /** Returns whether no fault has been in force after this virtual time. */
    boolean isQuietSince(long nanos) {
        return inForce.isEmpty() && disabled.isEmpty() && latest <= nanos;
    }

    boolean hasResumedSince(long nanos) {
        return latestResume > nanos;
    }
}
