package dev.detsim.core.world.diagnostics;

import java.time.Duration;

/**
 * Finds out that a step of a world does not end. A clock cannot tell, since the machine may be busy, or a person may
 * look at a breakpoint. So the watchdog counts the processor time of the thread that makes the step. If that thread
 * waits, it counts the looks at which no other thread of this JVM was at work that could end the waiting.
 */
public final class Watchdog {
    /** Real time between two looks. */
    public static final Duration INTERVAL = Duration.ofMillis(100);
    /** The factor by which a step may take longer if it does something that can take long without being wrong. */
    private static final int PATIENCE = 60;
    private final long limit;
    private Sight last = new Sight(-1, Doing.WORKS, 0);
    private long worked;
    private long waited;

    /** Watches steps that may take as long as {@code limit}. */
    public Watchdog(Duration limit) {
        this.limit = limit.toNanos();
    }

    /** The activity of the thread that makes a step. */
    public enum Doing {
        /** It runs the program, or is ready to. */
        WORKS,
        /** It does the JVM's own work, such as to load and rewrite a class. */
        SERVES_JVM,
        /** It waits, and no other thread of this JVM does anything. */
        WAITS,
        /** It waits while others work. */
        WAITS_FOR_OTHERS,
        /** It waits, perhaps because a debugger holds it. */
        IS_HELD
    }

    /**
     * The result of a look at a world.
     *
     * @param progress grows with each step
     * @param doing    what the thread does
     * @param cpuNanos processor time that the thread has used since it began
     */
    public record Sight(long progress, Doing doing, long cpuNanos) {
    }

    /** One look; false if the world is to be given up. */
    public boolean look(Sight now) {
        if (now.progress != last.progress) {
            worked = 0;
            waited = 0;
        } else {
            count(now.doing, now.cpuNanos - last.cpuNanos);
        }
        last = now;
        return worked <= limit && waited <= limit;
    }

    private void count(Doing doing, long cpu) {
        switch (doing) {
            case WORKS -> worked += cpu;
            case SERVES_JVM -> worked += cpu / PATIENCE;
            case WAITS -> waited += INTERVAL.toNanos();
            case WAITS_FOR_OTHERS -> waited += INTERVAL.toNanos() / PATIENCE;
            case IS_HELD -> {
                // For as long as the person likes.
            }
        }
    }

    /** The reason for which the step was given up. */
    public String reason() {
        return worked > limit ? "CPU time" : "real waiting time";
    }
}
