package dev.detsim.core.world.lifecycle;

import dev.detsim.DeadlockError;
import dev.detsim.StuckError;
import dev.detsim.TimeLimitError;
import dev.detsim.core.driver.InstalledDrivers;
import dev.detsim.core.driver.NetworkDriver;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.time.Clock;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.vm.ThreadReport;
import dev.detsim.core.vm.Threads;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The checks that a run makes the expected progress: it stays within its time limit, and reaches the places that its plan names. */
public final class ProgressChecks {
    private final LongSupplier limitNanos;
    private final Clock clock;
    private final Threads threads;
    private final InstalledDrivers drivers;
    private final Livelock livelock;
    private final Supplier<Optional<String>> missedPlace;
    /** The name of the busiest thread once the run is cut off, and null before. */
    private volatile @Nullable String busiest;

    /** Creates the checks. {@code missedPlace} describes a planned fault or delay whose place the run has not reached. */
    public ProgressChecks(LongSupplier limitNanos, Clock clock, Threads threads, InstalledDrivers drivers,
            Livelock livelock, Supplier<Optional<String>> missedPlace) {
        this.limitNanos = limitNanos;
        this.clock = clock;
        this.threads = threads;
        this.drivers = drivers;
        this.livelock = livelock;
        this.missedPlace = missedPlace;
    }

    /** Ends the run after its current step. The error describes the thread with this name, or else the one that has run last. Any thread may call this method. */
    public void cutOff(String busiestThread) {
        busiest = busiestThread;
    }

    boolean isOverTime() {
        return busiest != null || clock.now() > limitNanos.getAsLong();
    }

    /** Returns the error of a run that {@link #isOverTime}. */
    Throwable timeError() {
        String name = busiest;
        return name == null ? timeLimitError()
                : new StuckError(threads.list().stream()
                        .max(Comparator.comparing((SimThread t) -> ThreadReport.name(t).equals(name))
                                .thenComparingLong(SimThread::lastRan))
                        .map(t -> ThreadReport.ofBusyThread(threads, t)).orElse(name));
    }

    private TimeLimitError timeLimitError() {
        return ThreadReport.ofTimeLimit(threads.list(),
                report -> new TimeLimitError(Duration.ofNanos(limitNanos.getAsLong()),
                        livelock.describe() + report + sockets()));
    }

    DeadlockError deadlockError() {
        return ThreadReport.ofDeadlock(threads.list(), report -> new DeadlockError(report + sockets()));
    }

    Optional<MissedPlace> missedPlace() {
        return missedPlace.get().map(MissedPlace::new);
    }

    /** Describes the sockets of all nodes. */
    private String sockets() {
        NetworkDriver network = drivers.network();
        return network == null ? "" : network.netstat();
    }
}
