package dev.detsim.core.world.lifecycle;

import dev.detsim.DeadlockError;
import dev.detsim.TimeLimitError;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The checks that a run makes the expected progress: it stays within its time limit, and reaches the places that its plan names. */
public final class ProgressChecks {
    private final long limitNanos;
    private final Clock clock;
    private final Threads threads;
    private final InstalledDrivers drivers;
    private final Livelock livelock;
    private final Supplier<Optional<String>> missedPlace;

    /** Creates the checks. {@code missedPlace} describes a planned fault or delay whose place the run has not reached. */
    public ProgressChecks(Duration limit, Clock clock, Threads threads, InstalledDrivers drivers,
            Livelock livelock, Supplier<Optional<String>> missedPlace) {
        limitNanos = limit.toNanos();
        this.clock = clock;
        this.threads = threads;
        this.drivers = drivers;
        this.livelock = livelock;
        this.missedPlace = missedPlace;
    }

    boolean isOverTime() {
        return clock.now() > limitNanos;
    }

    TimeLimitError timeLimitError() {
        return new TimeLimitError(Duration.ofNanos(limitNanos), livelock.describe() + threadDump());
    }

    DeadlockError deadlockError() {
        return new DeadlockError(threadDump());
    }

    Optional<MissedPlace> missedPlace() {
        return missedPlace.get().map(MissedPlace::new);
    }

    /** Describes all live threads and the sockets of their nodes. */
    private String threadDump() {
        NetworkDriver network = drivers.network();
        return ThreadReport.of(threads) + (network == null ? "" : network.netstat());
    }
}
