package dev.detsim.core.run;

import dev.detsim.core.world.diagnostics.Watchdog;
import java.time.Duration;
import java.util.Optional;

/** Tells when a run has been in polling loops at every check of the watchdog for too long. */
final class PollingWatch {
    private final Optional<Watchdog> watchdog;
    private long breaks;
    private boolean hasExpired;

    PollingWatch(Optional<Duration> cpuTime) {
        watchdog = cpuTime.map(Watchdog::new);
    }

    /** Returns true once the time is over. Call it once in each {@link Watchdog#INTERVAL}. */
    boolean expires(Watchdog.Sight sight, boolean isPolling) {
        breaks += isPolling && sight.doing() != Watchdog.Doing.WAITS ? 0 : 1;
        hasExpired = watchdog.isPresent()
                && !watchdog.get().look(new Watchdog.Sight(breaks, sight.doing(), sight.cpuNanos()));
        return hasExpired;
    }

    boolean hasExpired() {
        return hasExpired;
    }
}
