package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Keeps closed JVMs for the next user who wants the same conditions and system properties. A JVM is not used again if one of its runs has
 * thrown, is still running, or has left a thread behind. It is thread-safe.
 */
public final class SeedProcessPool implements SeedProcesses, AutoCloseable {
    private final SeedProcesses source;
    private final Supplier<Map<Object, Object>> properties;
    private final int mostOutdated;
    /** The latest first. */
    private final List<Kept> idle = new ArrayList<>();

    /** All that a JVM takes from this one when it starts. */
    private record Key(Conditions conditions, ClassLoader loader, Map<Object, Object> properties) {
    }

    private record Kept(Key key, SeedProcess jvm) {
    }

    /** Creates a pool that ends its JVMs once the system properties of this one have changed, as tests outside of simulations may do. */
    public SeedProcessPool(SeedProcesses source, Properties system) {
        this(source, () -> Map.copyOf(system), 0);
    }

    /** Creates a pool that keeps so many JVMs with other properties than the current ones. */
    public SeedProcessPool(SeedProcesses source, Supplier<Map<Object, Object>> properties, int mostOutdated) {
        this.source = source;
        this.properties = properties;
        this.mostOutdated = mostOutdated;
    }

    /** The CPU time of the result leaves out that of earlier users. */
    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        var key = new Key(conditions, test.getClassLoader(), properties.get());
        return take(key).map(kept -> new Lease(kept, kept.jvm.cpuNanos()))
                .orElseGet(() -> new Lease(new Kept(key, source.start(test, conditions)), 0));
    }

    private synchronized Optional<Kept> take(Key key) {
        var outdated =
                idle.stream().filter(kept -> !kept.key.properties.equals(key.properties)).skip(mostOutdated).toList();
        outdated.forEach(kept -> kept.jvm.close());
        idle.removeAll(outdated);
        var found = idle.stream().filter(kept -> kept.key.equals(key)).findFirst();
        found.ifPresent(idle::remove);
        return found;
    }

    private synchronized void keep(Kept kept) {
        idle.addFirst(kept);
    }

    /** Ends the JVMs that are not in use. */
    @Override
    public synchronized void close() {
        idle.forEach(kept -> kept.jvm.close());
        idle.clear();
    }

    /** One use of a JVM. */
    private final class Lease implements SeedProcess {
        private final Kept kept;
        private final long cpuAtStart;
        private final AtomicBoolean isClosed = new AtomicBoolean();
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
