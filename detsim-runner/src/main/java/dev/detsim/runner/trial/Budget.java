package dev.detsim.runner.trial;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.sweep.Deadline;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.TimeShare;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Starts the JVMs that run failing seeds again, as long as all of them together have not used up the processor time for that. */
public final class Budget implements SeedProcesses {
    private static final Duration USUAL = Duration.ofMinutes(5);
    private static final String SPENT =
            "the CPU time budget for replaying failed seeds is used up (raise it with -Ddetsim.explain=%ds)";
    private static final String OFF = "detsim.explain is 0, which turns off replays in a fresh JVM";

    /** The reason why an analysis has ended at the real-time limit. */
    public static final String LATE = "detsim.budget leaves too little time for this report";
    /** The part of a report's real time after which shrinking ends, so that the failure can still be classified and recorded. */
    private static final double SHRINKING = 0.6;

    private final SeedProcesses jvms;
    private final long whole;
    private final AtomicLong spent = new AtomicLong();
    private final AtomicLong overtime = new AtomicLong();
    private final Deadline deadline;
    private Deadline realTime = Deadline.NONE;
    private BooleanSupplier allowsNewJvm = () -> true;

    public Budget(SeedProcesses jvms, Duration whole) {
        this.jvms = jvms;
        this.whole = whole.toNanos();
        this.deadline = Deadline.after(whole, spent::get);
    }

    /** Starts the reports on one subject, which are also limited by its share of the real time. */
    public void startReports(TimeShare time) {
        realTime = time.limits().overrun().get();
        allowsNewJvm = () -> time.allowsNewJvm(realTime);
    }

    /** Returns the end of the real time for the current reports. */
    public Deadline realTime() {
        return realTime;
    }

    /** Returns whether the real time has ended shrinking, although CPU time is left. */
    public boolean isLate() {
        return isSpent() && !deadline.isOver();
    }

    public boolean isSpent() {
        return usedShare() >= 1;
    }

    /** Returns the share of the budget that is used; 1 or more if none is left. */
    public double usedShare() {
        return Math.max(deadline.usedShare(), realTime.usedShare() / SHRINKING);
    }

    /** Counts the duration of a run as overtime, if the budget is spent. */
    public void countOvertime(long nanos) {
        overtime.addAndGet(isSpent() ? nanos : 0);
    }

    /** Returns the total overtime, in nanoseconds. */
    public long overtimeNanos() {
        return overtime.get();
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        if (!deadline.isOver() && !allowsNewJvm.getAsBoolean()) {
            throw new IllegalStateException(LATE);
        }
        return count(() -> jvms.start(test, conditions));
    }

    /** Starts a JVM whose CPU time counts against the budget, or throws an {@link IllegalStateException} if none is left. */
    public SeedProcess count(Supplier<SeedProcess> jvm) {
        if (isSpent()) {
            throw new IllegalStateException(
                    whole == 0 ? OFF : isLate() ? LATE
                            : SPENT.formatted(Math.max(USUAL.toSeconds(), 2 * whole / 1_000_000_000)));
        }
        return new Counted(jvm.get());
    }

    private final class Counted implements SeedProcess {
        private final SeedProcess jvm;
        private long counted;

        Counted(SeedProcess jvm) {
            this.jvm = jvm;
        }

        @Override
        public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
            try {
                return jvm.run(subject, options);
            } finally {
                charge();
            }
        }

        private synchronized void charge() {
            var now = Math.max(counted, jvm.cpuNanos());
            spent.addAndGet(now - counted);
            counted = now;
        }

        @Override
        public long cpuNanos() {
            return jvm.cpuNanos();
        }

        @Override
        public void close() {
            jvm.close();
        }
    }
}
