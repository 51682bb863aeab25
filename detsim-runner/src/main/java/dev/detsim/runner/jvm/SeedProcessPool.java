package dev.detsim.runner.jvm;

import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.sweep.Subject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;

/**
 * JVMs that are not ended when they are closed but kept for the next who wants one under the same conditions: what ran there
 * before must not matter. One that died or has a thread that could not be stopped is not given to anybody again, nor is one that was
 * started before the system properties of this JVM have changed, as tests do that run outside of worlds.
 */
public final class SeedProcessPool implements SeedProcesses, AutoCloseable {
    private final SeedProcesses source;
    private final Properties system;
    private final List<Shared> idle = new ArrayList<>();

    /** None yet; {@code system} are the system properties of this JVM. */
    public SeedProcessPool(SeedProcesses source, Properties system) {
        this.source = source;
        this.system = system;
    }

    @Override
    public SeedProcess start(Class<?> test, Conditions conditions) {
        var key = new Key(conditions, test.getClassLoader(), Map.copyOf(system));
        return taken(key).orElseGet(() -> new Shared(key, source.start(test, conditions)));
    }

    private synchronized Optional<SeedProcess> taken(Key key) {
        var outdated = idle.stream().filter(jvm -> !jvm.key.properties.equals(key.properties)).toList();
        outdated.forEach(jvm -> jvm.jvm.close());
        idle.removeAll(outdated);
        var found = idle.stream().filter(jvm -> jvm.key.equals(key)).findFirst();
        found.ifPresent(idle::remove);
        return found.map(jvm -> jvm);
    }

    private synchronized void back(Shared jvm) {
        idle.add(jvm);
    }

    /** Ends those that nobody has. */
    @Override
    public synchronized void close() {
        idle.forEach(jvm -> jvm.jvm.close());
        idle.clear();
    }

    private record Key(Conditions conditions, ClassLoader loader, Map<Object, Object> properties) {
    }

    private final class Shared implements SeedProcess {
        private final Key key;
        private final SeedProcess jvm;
        private volatile boolean sound = true;

        Shared(Key key, SeedProcess jvm) {
            this.key = key;
            this.jvm = jvm;
        }

        @Override
        public RunResult run(Subject subject, RunOptions options) throws ProcessDied {
            try {
                var result = jvm.run(subject, options);
                sound &= !result.tainted();
                return result;
            } catch (ProcessDied death) {
                sound = false;
                throw death;
            }
        }

        @Override
        public long cpuNanos() {
            return jvm.cpuNanos();
        }

        @Override
        public void close() {
            if (sound) {
                back(this);
            } else {
                jvm.close();
            }
        }
    }
}
