package dev.detsim.natives;

import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.concurrent.locks.LockSupport;
import jdk.internal.misc.Unsafe;

/** The clock of the node, and virtual time. */
final class TimeFunctions {
    private static final Unsafe U = Unsafe.getUnsafe();
    private static final long MICRO = 1_000;
    private static final long SECOND = 1_000_000_000;
    private static final int TM_BYTES = 56;
    private static final int CLOCK_PROCESS_CPUTIME_ID = 2;
    private static final int CLOCK_THREAD_CPUTIME_ID = 3;

    private TimeFunctions() {
    }

    static int gettimeofday(long to, long zone) {
        long now = DetsimWorld.current().wallClock();
        U.putLong(to, now / SECOND);
        U.putLong(to + 8, now % SECOND / MICRO);
        return 0;
    }

    static int clockGettime(int clock, long to) {
        long now = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID ? cpuTime() : now(clock);
        U.putLong(to, now / SECOND);
        U.putLong(to + 8, now % SECOND);
        return 0;
    }

    /** The wall clocks are {@code CLOCK_REALTIME} and its coarse form. */
    static long now(int clock) {
        return clock == 0 || clock == 5 ? DetsimWorld.current().wallClock() : DetsimWorld.current().nanoTime();
    }

    static long clock() {
        return cpuTime() / MICRO;
    }

    /** Computing takes no virtual time. Each read advances this clock, so that a loop which waits for it ends. */
    private static long cpuTime() {
        NativeProcess process = NativeProcess.current();
        process.cpuNanos += MICRO;
        return process.cpuNanos;
    }

    static long time(long to) {
        long seconds = DetsimWorld.current().wallClock() / SECOND;
        if (to != 0) {
            U.putLong(to, seconds);
        }
        return seconds;
    }

    /** In the time zone of the process; the result stays until its world ends. */
    static long localtime(long time) {
        return localtimeR(time, MemoryFunctions.malloc(TM_BYTES));
    }

    /** A {@code struct tm}. */
    static long localtimeR(long time, long to) {
        ZonedDateTime local = Instant.ofEpochSecond(U.getLong(time)).atZone(ZoneId.systemDefault());
        int[] fields = {local.getSecond(), local.getMinute(), local.getHour(), local.getDayOfMonth(),
            local.getMonthValue() - 1, local.getYear() - 1900, local.getDayOfWeek().getValue() % 7,
            local.getDayOfYear() - 1, local.getZone().getRules().isDaylightSavings(local.toInstant()) ? 1 : 0};
        U.setMemory(to, TM_BYTES, (byte) 0);
        for (int i = 0; i < fields.length; i++) {
            U.putInt(to + 4L * i, fields[i]);
        }
        U.putLong(to + 40, local.getOffset().getTotalSeconds());
        return to;
    }

    static int nanosleep(long time, long left) {
        return sleepNanos(U.getLong(time) * SECOND + U.getLong(time + 8));
    }

    static int usleep(int micros) {
        return sleepNanos(micros * MICRO);
    }

    static int sleep(int seconds) {
        return sleepNanos(seconds * SECOND);
    }

    private static int sleepNanos(long nanos) {
        long end = DetsimWorld.current().nanoTime() + nanos;
        for (long left = nanos; left > 0; left = end - DetsimWorld.current().nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return 0;
    }
}
