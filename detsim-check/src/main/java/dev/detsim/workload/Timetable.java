package dev.detsim.workload;

import dev.detsim.core.access.WorldAccess.Outage;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The times of a workload's rounds, in virtual nanoseconds. They are evenly spaced until a long outage begins. Half of the remaining rounds are
 * then spread over the outage, and the others over the rest of the duration after it. Those start densely, because a node that has just come back does
 * the most harm.
 */
final class Timetable {
    private final Options options;
    private final long start;
    private final Supplier<Optional<Outage>> outages;
    private Optional<Outage> outage = Optional.empty();

    Timetable(Options options, long start, Supplier<Optional<Outage>> outages) {
        this.options = options;
        this.start = start;
        this.outages = outages;
    }

    private Optional<Outage> outage() {
        outage = outage.or(outages);
        return outage;
    }

    /** Returns the time of a round, or of a moment within one. */
    long timeOf(double round) {
        long interval = options.interval();
        long regular = start + (long) (interval * round);
        Optional<Outage> current = outage();
        if (current.isEmpty()) {
            return regular;
        }
        // A client may already be waiting for the round after the one in which the outage began.
        long first = Math.max(0, current.get().start().toNanos() - start) / interval + 2;
        double half = (options.operations - first) / 2.0;
        if (round <= first || half <= 0) {
            return regular;
        }
        long from = start + first * interval;
        long until = Math.max(from, current.get().end().toNanos());
        double progress = (round - first) / half;
        return progress <= 1 ? from + (long) ((until - from) * progress)
                : until + (long) (Math.max(0, end() - until) * (progress - 1) * (progress - 1));
    }

    /** Returns the time at which the faults end. */
    long end() {
        return start + options.duration.toNanos() + added();
    }

    /** Returns the time by which a retry with exponential backoff, such as TCP's, has followed the outage. */
    long afterBackoff() {
        return outage().map(each -> 2 * each.end().toNanos() - each.start().toNanos()).orElse(start);
    }

    /** Returns the time that the outage has added to the workload. */
    long added() {
        return outage().map(each -> each.end().toNanos() - Math.max(start, each.start().toNanos())).orElse(0L);
    }
}
