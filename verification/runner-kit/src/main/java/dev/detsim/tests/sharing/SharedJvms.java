package dev.detsim.tests.sharing;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.jvm.ChildProcesses;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcess;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.summary.SummaryRow;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.trial.Surroundings;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Keeps JVMs that a test run has closed for later runs. A kept JVM ends with this one. */
public final class SharedJvms implements SeedProcesses {
    private static final int MAX_IDLE = 6;

    /** Tests replace the standard streams, so each line goes to the current one. */
    private static final SharedJvms OF_THIS_JVM = new SharedJvms((test, conditions) -> new ChildProcesses(
            System.getProperties(),
            new ChildProcesses.Printed(line -> System.out.println(line), line -> System.err.println(line)))
            .start(test, conditions));

    private final SeedProcesses source;
    private final List<Kept> idle = new ArrayList<>();

    /** All that a JVM takes from this one when it starts. */
    private record Key(Conditions conditions, ClassLoader loader, Map<Object, Object> properties) {
    }

    private record Kept(Key key, SeedProcess jvm) {
    }

    SharedJvms(SeedProcesses source) {
        this.source = source;
    }

    /** Makes all later test runs in this JVM share their other JVMs. */
    public static void enable() {
        Surroundings.takeJvmsFrom(Optional.of(OF_THIS_JVM));
    }

    static void disable() {
        Surroundings.takeJvmsFrom(Optional.empty());
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        var properties = new HashMap<>(System.getProperties());
        properties.remove(SummaryRow.DIRECTORY); // It differs in each build, and only this JVM reads it.
        var key = new Key(conditions, test.getClassLoader(), properties);
        return take(key).map(kept -> new Lease(kept, kept.jvm.cpuNanos()))
                .orElseGet(() -> new Lease(new Kept(key, source.start(test, conditions)), 0));
    }

    private synchronized Optional<Kept> take(Key key) {
        var found = idle.stream().filter(kept -> kept.key.equals(key)).findFirst();
        found.ifPresent(idle::remove);
        return found;
    }

    private synchronized void keep(Kept kept) {
        idle.addFirst(kept);
        if (idle.size() > MAX_IDLE) {
            idle.removeLast().jvm.close();
        }
    }

    /** One use of a JVM, which is charged only for its own CPU time. */
    private final class Lease implements SeedProcess {
        private final Kept kept;
        private final long cpuAtStart;
        private final AtomicBoolean isClosed = new AtomicBoolean();

        /** The runs that are still going on, have thrown, or have left a thread behind. */
        private final AtomicInteger unfinished = new AtomicInteger();

        Lease(Kept kept, long cpuAtStart) {
            this.kept = kept;
            this.cpuAtStart = cpuAtStart;
        }

        @Override
        public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
            unfinished.incrementAndGet();
            var result = kept.jvm.run(subject, options);
            if (!result.tainted()) {
                unfinished.decrementAndGet();
            }
            return result;
        }

        @Override
        public long cpuNanos() {
            return kept.jvm.cpuNanos() - cpuAtStart;
        }

        @Override
        public void close() {
            if (isClosed.getAndSet(true)) {
                return;
            }
            if (unfinished.get() == 0) {
                keep(kept);
            } else {
                kept.jvm.close();
            }
        }
    }
}
