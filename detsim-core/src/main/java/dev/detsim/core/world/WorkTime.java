package dev.detsim.core.world;

import java.lang.management.ManagementFactory;
import org.jspecify.annotations.Nullable;

/** The real CPU time that a world has used since it first read a clock. */
final class WorkTime {
    private @Nullable DetsimCarrier carrier;
    private long lastReading;
    private long total;

    /** Returns that time in nanoseconds. It leaves out the intervals in which the world has changed its carrier. */
    long nanos() {
        DetsimCarrier now = DetsimCarrier.current();
        if (now != null) {
            long reading = cpuNanos(now);
            total += now == carrier ? reading - lastReading : 0;
            carrier = now;
            lastReading = reading;
        }
        return total;
    }

    private static long cpuNanos(DetsimCarrier carrier) {
        DetsimMode.enterReal();
        try {
            return ManagementFactory.getThreadMXBean().getThreadCpuTime(carrier.threadId());
        } finally {
            DetsimMode.exitReal();
        }
    }
}
