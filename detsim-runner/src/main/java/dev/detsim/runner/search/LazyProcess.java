package dev.detsim.runner.search;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A JVM that starts with its first run, which may never come if all results are reused. */
final class LazyProcess implements SeedProcess {
    private final Supplier<SeedProcess> start;
    private @Nullable SeedProcess jvm;

    LazyProcess(Supplier<SeedProcess> start) {
        this.start = start;
    }

    @Override
    public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
        return started().run(subject, options);
    }

    private synchronized SeedProcess started() throws ProcessDied {
        try {
            if (jvm == null) {
                jvm = start.get();
            }
            return jvm;
        } catch (IllegalStateException | UncheckedIOException noJvm) {
            throw new ProcessDied(String.valueOf(noJvm.getMessage()), List.of());
        }
    }

    @Override
    public synchronized long cpuNanos() {
        return jvm == null ? 0 : jvm.cpuNanos();
    }

    @Override
    public synchronized void close() {
        if (jvm != null) {
            jvm.close();
        }
    }
}
