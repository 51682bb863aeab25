package dev.detsim.runner.session;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Properties;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** Divides real time among sweeps. Time that a sweep leaves over goes to the later ones, but time beyond its share is not taken from them. */
public final class TimeBudget {
    private final LongSupplier clock;
    private long unspent;
    private OptionalLong deadline = OptionalLong.empty();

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

    /** Runs a sweep with a deadline. */
    <T> T within(Duration share, Supplier<T> sweep) {
        long start = clock.getAsLong();
        deadline = OptionalLong.of(start + share.toNanos());
        try {
            return sweep.get();
        } finally {
            deadline = OptionalLong.empty();
            unspent -= Math.min(clock.getAsLong() - start, share.toNanos());
        }
    }

    /** Returns the nanoseconds until the deadline of the running sweep; {@link Long#MAX_VALUE} if it has none. */
    long remaining() {
        return deadline.isEmpty() ? Long.MAX_VALUE : deadline.getAsLong() - clock.getAsLong();
    }
}
