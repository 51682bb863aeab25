package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.SimBody;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.RunStatus;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.plan.Trial;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The JVMs of {@link Experiments}. It charges each run to the current stage, cuts it off at that stage's limit, and replaces a JVM that has died. */
final class ExperimentJvms implements AutoCloseable {
    private final Trial trial;
    private final Stages stages;
    /** Starts the JVM of the experiments; null if they run in this one. */
    private @Nullable Supplier<SeedProcess> source;
    private @Nullable SeedProcess current;

    ExperimentJvms(Trial trial, Stages stages) {
        this.trial = trial;
        this.stages = stages;
    }

    /** Ends the current JVM. Later runs use one from this source, or else this JVM. */
    void takeFrom(@Nullable Supplier<SeedProcess> next) {
        close();
        source = next;
    }

    /** Runs in the JVM from the source. */
    RunResult run(Subject subject, RunOptions options) throws ProcessDied {
        var _ = stages.requireTime();
        if (source == null) {
            return runHere(subject, options);
        }
        current = current == null ? source.get() : current;
        try {
            return current.run(subject, options);
        } catch (ProcessDied death) {
            close();
            throw death;
        }
    }

    RunResult runHere(Subject subject, RunOptions options) {
        return finished(runHereWithoutLimit(subject, options.cutOffAfter(stages.requireTime())));
    }

    RunResult runHereWithoutLimit(Subject subject, RunOptions options) {
        var _ = stages.timeLeft();
        var body = subject.equals(trial.subject()) ? trial.body() : bodyOf(subject);
        long start = trial.around().clocks().cpuNanos();
        try {
            return trial.around().runner().run(options, body);
        } finally {
            stages.charge(Math.max(0, trial.around().clocks().cpuNanos() - start));
        }
    }

    private static SimBody bodyOf(Subject subject) {
        try {
            return subject.body();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot run " + subject.spoken(), e);
        }
    }

    private RunResult finished(RunResult run) {
        if (run.status() == RunStatus.CUT_OFF) {
            throw stages.outOfTime();
        }
        return run;
    }

    /** Returns a view of a JVM whose runs are charged, and cut off unless they have a limit of their own. */
    SeedProcess limited(SeedProcess jvm) {
        var paid = new AtomicLong();
        return new SeedProcess() {
            @Override
            public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
                var limited = options.cutOff().isPresent() ? options : options.cutOffAfter(stages.requireTime());
                RunResult run;
                try {
                    run = jvm.run(subject, limited);
                } finally {
                    long now = jvm.cpuNanos();
                    stages.charge(Math.max(0, now - paid.getAndAccumulate(now, Math::max)));
                }
                return finished(run);
            }

            @Override
            public long cpuNanos() {
                return jvm.cpuNanos();
            }

            @Override
            public void close() {
                jvm.close();
            }
        };
    }

    @Override
    public void close() {
        var ended = current;
        current = null;
        if (ended != null) {
            ended.close();
        }
    }
}
