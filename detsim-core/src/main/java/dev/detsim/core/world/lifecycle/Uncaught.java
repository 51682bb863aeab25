package dev.detsim.core.world.lifecycle;

import dev.detsim.UncaughtError;
import dev.detsim.core.process.SimProcess;
import dev.detsim.core.symptom.ExceptionSummary;
import dev.detsim.core.time.Clock;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.ProgramFrames;
import dev.detsim.core.vm.SimThread;
import dev.detsim.core.world.diagnostics.EventLog;
import dev.detsim.core.world.diagnostics.Outcome;
import dev.detsim.core.world.diagnostics.RunLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The exceptions that ended a thread without a handler of the program. The first of them fails the run, unless it is
 * allowed.
 */
public final class Uncaught {
    /** The nanoseconds in which a thread may end after an injected error, and again those in which its process then has to stop. */
    private static final long GRACE = TimeUnit.SECONDS.toNanos(5);

    private final Clock clock;

    private final RunLog log;
    private final EventLog events;
    private final Outcome outcome;
    private final List<Class<? extends Throwable>> allowed = new ArrayList<>();
    private long settledAt;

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
        if (allowed.stream().anyMatch(type -> type.isInstance(exception))) {
            log.count("allowed uncaught " + exception.getClass().getSimpleName(), 1);
        } else {
            var failure = new UncaughtError(by.process.host().name(), by.name(), exception);
            if (followsInjectedError(by.process, exception)) {
                failUnlessStopped(by.process, failure, by.process.errorClock().at(clock.now()) + GRACE);
            } else {
                outcome.fail(failure);
            }
        }
    }

    private boolean followsInjectedError(SimProcess process, Throwable exception) {
        return process.errorClock().hasFailedCallWithin(GRACE, clock.now())
                && ProgramFrames.chain(exception, ProgramFrames.MOST_CAUSES).noneMatch(
                        cause -> cause instanceof AssertionError
                                || ExceptionSummary.isProgrammingError(cause.getClass().getName()));
    }

    /** A process may stop on a disk error. It must not keep running without the thread beyond a deadline on its error clock. */
    private void failUnlessStopped(SimProcess process, UncaughtError failure, long deadline) {
        settledAt = clock.now() + GRACE + 1;
        var _ = clock.after(GRACE, () -> {
            if (process.alive() && process.errorClock().at(clock.now()) < deadline) {
                failUnlessStopped(process, failure, deadline);
            } else if (process.alive()) {
                outcome.fail(failure);
            }
        });
    }

    /** Returns the virtual time before which a test must not end, because a process has yet to stop. */
    public long settledAt() {
        return settledAt;
    }
}
