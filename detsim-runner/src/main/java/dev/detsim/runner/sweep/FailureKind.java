package dev.detsim.runner.sweep;

import dev.detsim.DeadlockError;
import dev.detsim.RunResult;
import dev.detsim.StuckError;
import dev.detsim.SymptomError;
import dev.detsim.TimeLimitError;
import dev.detsim.UncaughtError;
import dev.detsim.core.plan.MissedPlace;
import dev.detsim.core.trace.CounterNames;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The kind of a failure, decided by the class of the exception and never by its text. The kind survives the transfer to another JVM,
 * although the class does not. Result files store the names of the constants.
 */
public enum FailureKind {
    /** The watchdog ended the run, because a thread reached no scheduling point. */
    STUCK(StuckError.class),
    /** The JVM ended before the run did. */
    LOST(LostSeed.class),
    /** The run did not reach a source location that its plan names. */
    MISSED_PLACE(MissedPlace.class),
    /** No thread can make progress. */
    DEADLOCK(DeadlockError.class),
    /** The run exceeded its limit of virtual time. */
    TIME_LIMIT(TimeLimitError.class),
    /** A thread ended with an uncaught exception, which is the cause. */
    UNCAUGHT(UncaughtError.class),
    /** A plain JUnit test left threads running. */
    LEAKED_THREADS(LeakedThreadsError.class),
    /** A node logged a forbidden text, or a likely bug failed the run. */
    SYMPTOM(SymptomError.class),
    /** A blocking call timed out. */
    TIMEOUT(TimeoutException.class),
    /** Native code could not be loaded. */
    UNSATISFIED_LINK(UnsatisfiedLinkError.class),
    /** Any other assertion error. */
    ASSERTION(AssertionError.class),
    /** Any other exception. */
    EXCEPTION(Throwable.class);

    /** The first constant that matches wins, so subclasses are declared before their superclasses. */
    private final Class<? extends Throwable> type;

    FailureKind(Class<? extends Throwable> type) {
        this.type = type;
    }

    /** An exception that stands in for one from another JVM. */
    public interface StandIn {
        /** Returns the kind of the original exception. */
        FailureKind kind();
    }

    /** Returns the kind of an exception from this JVM or another. Causes are not considered. */
    public static FailureKind of(Throwable failure) {
        return failure instanceof StandIn standIn ? standIn.kind()
                : Arrays.stream(values()).filter(kind -> kind.type.isInstance(failure)).findFirst().orElseThrow();
    }

    /** Returns the kind of exactly this class, for an exception of which only the name is known. */
    public static FailureKind ofClassName(String name) {
        return Arrays.stream(values()).filter(kind -> kind.type.getName().equals(name)).findFirst().orElse(EXCEPTION);
    }

    /** Returns whether a run exceeded its time limit mostly because the clock was sped up for threads that never paused. */
    public static boolean wasBusyUntilTimeLimit(RunResult run) {
        return TIME_LIMIT.ended(run)
                && TimeUnit.MILLISECONDS
                        .toNanos(run.counters().getOrDefault(CounterNames.SPED_UP_MILLIS, 0L)) > run.nanos() / 2;
    }

    /** Returns whether the run failed with this kind of failure. */
    public boolean ended(RunResult run) {
        return run.failure().filter(failure -> of(failure) == this).isPresent();
    }

    /** Returns whether the stack trace of such a failure shows where threads wait, and not where something was thrown. */
    public boolean isHang() {
        return this == DEADLOCK || this == TIME_LIMIT;
    }
}
