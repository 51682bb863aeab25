package dev.detsim.runner.explain.shrink;

import dev.detsim.core.plan.FaultEvent;

/** Shortens the outages of a trigger by bisection, so that the report shows which timeout they must outlast. */
final class OutageShortener {
    /** Outages up to this many nanoseconds stay as they are. It is the longest ordinary fault at the default pace. */
    private static final long SHORT = 2_400_000_000L;
    /** The resolution of the search, in nanoseconds. */
    private static final long STEP = 100_000_000;

    private OutageShortener() {
    }

    /** Returns a trigger that fails too. */
    static Trigger apply(Trigger failing, Attempts attempts) {
        var shortest = failing;
        for (int index = 0; index < failing.faults().size(); index++) {
            shortest = shorten(shortest, index, attempts);
        }
        return shortest;
    }

    private static Trigger shorten(Trigger failing, int index, Attempts attempts) {
        FaultEvent outage = failing.faults().get(index);
        if ((!outage.isOutage() && outage.ofCall().isEmpty()) || outage.duration() <= SHORT) {
            return failing;
        }
        long all = Math.ceilDiv(outage.duration(), STEP);
        long steps = Attempts.bisect(1, all, count -> attempts.fails(lasting(failing, outage, count * STEP)));
        return steps == all ? failing : lasting(failing, outage, steps * STEP);
    }

    /** Later faults keep their distance from the end of the outage. */
    private static Trigger lasting(Trigger trigger, FaultEvent outage, long nanos) {
        return trigger.withFaults(trigger.faults().stream().map(fault -> fault.equals(outage) ? fault.lasting(nanos)
                : outage.isTimed() && fault.at() >= outage.end() ? fault.movedTo(fault.at() - outage.duration() + nanos)
                        : fault)
                .toList());
    }
}
