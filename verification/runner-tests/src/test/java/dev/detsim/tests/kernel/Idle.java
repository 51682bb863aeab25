package dev.detsim.tests.kernel;

import java.time.Duration;

/** A sleep that adds no schedules to a search. This package is in {@code detsim.share}, so it has no scheduling points. */
public final class Idle {
    private Idle() {
    }

    /** Sleeps for a minute of virtual time. */
    public static void forAMinute() throws InterruptedException {
        Thread.sleep(Duration.ofMinutes(1));
    }
}
