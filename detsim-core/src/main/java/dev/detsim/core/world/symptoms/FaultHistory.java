package dev.detsim.core.world.symptoms;

import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Payload;
import java.util.Set;
import java.util.TreeSet;

/** Tells whether a fault can explain a symptom. It counts random faults and those that the test injects itself. */
public final class FaultHistory {
    private static final long NEVER = Long.MIN_VALUE;

    private final Clock clock;
    /** The nodes that were killed, stopped or paused, and do not run again yet. */
    private final Set<String> disabled = new TreeSet<>();
    private int lasting;
    private long latest = NEVER;
    private long latestResume = NEVER;

    /** Creates a history without faults. */
    public FaultHistory(Clock clock) {
        this.clock = clock;
    }

    /** Notes the start or the end of a lasting fault, or a fault that takes no time. */
    public void add(Payload fault) {
        if (fault instanceof Payload.FaultChange change) {
            lasting += change.begins() ? 1 : -1;
        }
        addMomentary();
    }

    /** Notes a fault that takes no time. */
    public void addMomentary() {
        latest = clock.now();
    }

    /** Notes that a node is killed, stopped or paused. */
    void disable(String node) {
        disabled.add(node);
        addMomentary();
    }

    /** Notes that a node starts or resumes. */
    void enable(String node) {
        if (disabled.remove(node)) {
            addMomentary();
            latestResume = latest;
        }
    }

    boolean hasAny() {
        return latest != NEVER;
    }

    /** Returns whether no fault has been in force after this virtual time. */
    boolean isQuietSince(long nanos) {
        return lasting == 0 && disabled.isEmpty() && latest <= nanos;
    }

    boolean hasResumedSince(long nanos) {
        return latestResume > nanos;
    }
}
