package dev.detsim.net.jdk;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.random.Draws;

/**
 * The timers under {@code poll} and {@code epoll_wait}. They are never early, and Linux lets them be late by a thousandth of the time in
 * order to wake up less often ({@code select_estimate_accuracy}). The JDK's HTTP client, for one, relies on the latter: it counts on being
 * woken after the millisecond for which it asked.
 */
final class KernelTimers {
    private static final long LEAST_SLACK = 50_000;
    private static final long MOST_SLACK = 100_000_000;
    private final DriverContext context;
    private final Draws draws;

    KernelTimers(DriverContext context) {
        this.context = context;
        draws = context.draws("kernel timers");
    }

    /** The moment at which a wait for so many nanoseconds ends that begins now. */
    long end(long nanos) {
        long end = context.now() + nanos + late(Math.clamp(nanos / 1000, LEAST_SLACK, MOST_SLACK));
        context.setsTimeout(nanos, end);
        return end < 0 ? Waiters.NEVER : end;
    }

    /** Mostly all of what is allowed; but if the processor wakes up before for something else, it looks at its timers, too. */
    private long late(long slack) {
        return draws.below(4) == 0 ? draws.between(LEAST_SLACK, slack) : slack;
    }
}
