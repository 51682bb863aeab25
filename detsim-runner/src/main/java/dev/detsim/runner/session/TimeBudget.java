package dev.detsim.runner.session;

import dev.detsim.runner.sweep.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Divides real time among sweeps. Time that a sweep leaves over goes to the later ones, but time beyond its share is not taken from them. */
public final class TimeBudget {
    private final LongSupplier clock;
    private long unspent;

    TimeBudget(Duration whole, LongSupplier clock) {
        this.clock = clock;
        unspent = Math.max(0, whole.toNanos());
    }

    /**
     * Returns this JVM's part of the time of a whole build. The Maven plugin says how much is spent, how many JVMs are left, and how many there
     * are. A JVM gets at least an equal part, even if earlier ones have exceeded theirs.
     */
    public static Duration partOfBuild(Duration whole, Properties system) {
        var spent = Duration.ofMillis(Long.parseLong(system.getProperty("dev.detsim.hunt.spent", "0")));
        var rest = whole.minus(spent).dividedBy(Long.parseLong(system.getProperty("dev.detsim.hunt.left", "1")));
        return Optional.ofNullable(system.getProperty("dev.detsim.hunt.jvms"))
                .map(jvms -> whole.dividedBy(Long.parseLong(jvms)))
                .filter(equal -> equal.compareTo(rest) > 0).orElse(rest);
    }

    /** Returns the share of the next sweep, if so many are left, including that one. */
    Duration share(long sweeps) {
        return Duration.ofNanos(unspent / Math.max(1, sweeps));
    }

    /** Runs the checks of a subject with a deadline. */
    void within(Duration share, Consumer<Deadline> checks) {
        var deadline = Deadline.after(share, clock);
        try {
            checks.accept(deadline);
        } finally {
            unspent -= share.toNanos() - Math.max(0, deadline.remaining().toNanos());
        }
    }
}
