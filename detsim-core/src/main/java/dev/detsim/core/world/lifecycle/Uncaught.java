package dev.detsim.core.world.lifecycle;

import dev.detsim.UncaughtError;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Omission;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.RunLog;
import dev.detsim.core.world.symptoms.SymptomLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;

/**
 * The exceptions that ended a thread without a handler of the program. The first of them fails the run, unless it is
 * allowed.
 */
public final class Uncaught {
    /** The nanoseconds in which a thread may end after an injected error, and again those in which its process then has to stop. */
    private static final long GRACE = TimeUnit.SECONDS.toNanos(5);
    /** The nanoseconds for which a test that has ended waits for a stalled process. Only a stall that the test has left open lasts so long. */
    private static final long LONGEST_WAIT = TimeUnit.MINUTES.toNanos(1);

    /** Tells whether the search of error handling has injected a fault. Its oracles then need to see what follows the end of a thread. */
    public BooleanSupplier isJudgedElsewhere = () -> false;

    private final Clock clock;
    private final RunLog log;
    private final EventLog events;
    private final Outcome outcome;
    private final List<Class<? extends Throwable>> allowed = new ArrayList<>();
    private final List<DueStop> dueStops = new ArrayList<>();
    /** The virtual time at which the last of those stops is due, if nothing stalls its process. */
    private long settledAt;

    /** An exception that fails the run unless its process ends before a deadline on its error clock. */
    private record DueStop(SimProcess process, UncaughtError failure, long deadline) {
    }

    public Uncaught(RunLog log, EventLog events, Outcome outcome, Clock clock) {
        this.clock = clock;
        this.log = log;
        this.events = events;
        this.outcome = outcome;
    }

    /** Allows exceptions of this type and its subtypes: they are only counted. */
    public void allow(Class<? extends Throwable> type) {
        allowed.add(type);
        log.symptoms.allow(type);
    }

    public void thrown(SimThread by, Throwable exception) {
        if (by.dead) {
            return;
        }
        events.add(Kind.PROCESS, by.process.host().name(), () -> "uncaught exception: " + exception);
        if (isJudgedElsewhere.getAsBoolean() || allowed.stream().anyMatch(type -> type.isInstance(exception))) {
            log.count("allowed uncaught " + exception.getClass().getSimpleName(), 1);
        } else {
            var failure = new UncaughtError(by.process.host().name(), by.name(), exception);
            if (followsInjectedError(by.process, exception)) {
                log.symptoms.stopsWith(by, exception, dueStops.stream().noneMatch(stop -> stop.process == by.process),
                        name -> log.count(Omission.UNRELATED_STOP.counter(name), 1));
                dueStops.add(new DueStop(by.process, failure, by.process.errorClock().at(clock.now()) + GRACE));
                settledAt = clock.now() + GRACE + 1;
                failUnlessStopped(dueStops.getLast());
            } else {
                outcome.fail(failure);
            }
        }
    }

    private boolean followsInjectedError(SimProcess process, Throwable exception) {
        return process.errorClock().hasFailedCallWithin(GRACE, clock.now())
                && !SymptomLog.hasProgrammingError(exception);
    }

    /** A process may stop on a disk error, but it must not keep running without the thread. */
    private void failUnlessStopped(DueStop stop) {
        if (!stop.process.alive()) {
            return;
        }
        long left = stop.deadline - stop.process.errorClock().at(clock.now());
        if (left <= 0) {
            outcome.fail(stop.failure);
        } else {
            stop.process.errorClock().whenRunning(() -> {
                var _ = clock.after(left, () -> failUnlessStopped(stop));
            });
        }
    }

    /**
     * Keeps a test that has ended waiting until each process has had its time to stop. It then counts those that were ended from outside, which
     * may or may not have been about to stop.
     *
     * @param endFaults  ends the faults, so that none postpones the verdict or kills the process first
     * @param pauseUntil blocks the test until a virtual time
     */
    public void awaitStops(Runnable endFaults, LongConsumer pauseUntil) {
        long latest = clock.now() + LONGEST_WAIT;
        for (long until = 0; until < nextCheck();) {
            firstPending().ifPresent(stop -> {
                endFaults.run();
                if (clock.now() > latest) {
                    outcome.fail(stop.failure);
                }
            });
            until = nextCheck();
            pauseUntil.accept(until);
        }
        dueStops.stream().filter(stop -> !stop.process.hasEndedByItself())
                .forEach(stop -> log.count(Omission.OWN_STOP.counter(stop.process.host().name()), 1));
    }

    private long nextCheck() {
        return clock.now() >= settledAt && firstPending().isPresent() ? clock.now() + GRACE : settledAt;
    }

    private Optional<DueStop> firstPending() {
        return dueStops.stream().filter(stop -> stop.process.alive()).findFirst();
    }
}
