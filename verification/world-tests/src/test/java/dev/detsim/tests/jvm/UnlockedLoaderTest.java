package dev.detsim.tests.jvm;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.Simulator;
import dev.detsim.core.trace.CounterNames;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * A call of {@code loadClass(String)} has no scheduling points, so a loader that may have a race condition there gets a warning. So does a loader
 * that can change a run when the JIT compiler calls it.
 */
class UnlockedLoaderTest {
    private static final String PLUGIN = Plugin.class.getName();

    @Test
    void onlyALoaderWithoutALockGetsAWarning() {
        var warnings = warnings(CounterNames.WARNING, _ -> {
            new Unlocked().loadClass(PLUGIN);
            new Serial().loadClass(PLUGIN);
            new Parallel().loadClass(PLUGIN);
            new URLClassLoader(new URL[0], new Parallel()).loadClass(PLUGIN);
            new URLClassLoader(new URL[0], new UnlockedParent()).loadClass(PLUGIN);
        });

        assertThat(warnings).allMatch(gap -> gap.contains("without its class loading lock"))
                .map(gap -> gap.lines().toList().getLast())
                .containsExactlyInAnyOrder(Unlocked.class.getName(), UnlockedParent.class.getName());
        assertThat(warnings(CounterNames.WARNING, _ -> new Parallel().loadClass(PLUGIN))).isEmpty();
    }

    @Test
    void aLoaderWhoseCallsByTheJitCompilerWouldShowGetsAWarning() {
        assertCompilerWarning("overrides loadClass(String)", Overriding.class, _ -> new Overriding().loadClass(PLUGIN));
        assertCompilerWarning("outside loadClass(String)", Parallel.class,
                _ -> new Parallel().loadClass(PLUGIN, false));
        assertCompilerWarning("waits", Waiting.class, _ -> new Waiting().loadClass(PLUGIN));
        assertCompilerWarning("waits", Waiting.class, _ -> Class.forName(PLUGIN, false, new Waiting()));
    }

    @Test
    void aLoaderWhoseCallsLeaveNoTraceGetsNone() {
        assertThat(warnings(CounterNames.COMPILER_WARNING, _ -> {
            new Serial().loadClass(PLUGIN);
            Class.forName(PLUGIN, true, new Parallel());
            new Parallel().findClass(PLUGIN);
            URL classes = Plugin.class.getProtectionDomain().getCodeSource().getLocation();
            Class.forName(PLUGIN, true, new URLClassLoader(new URL[] {classes}, null));
        })).isEmpty();
    }

    private static void assertCompilerWarning(String reason, Class<?> loader, SimBody body) {
        assertThat(warnings(CounterNames.COMPILER_WARNING, body)).singleElement().asString()
                .contains(reason, "-XX:TieredStopAtLevel=1").endsWith(loader.getName());
    }

    private static List<String> warnings(String prefix, SimBody body) {
        return Simulator.seed(0).run(body).counters().keySet().stream().filter(name -> name.startsWith(prefix))
                .toList();
    }

    @Test
    void theCallThatTheWarningAdvisesFindsTheRace() {
        assertThat(LongStream.range(0, 30).mapToObj(seed -> Simulator.seed(seed).result(_ -> {
            var loader = new Unlocked();
            var other = new FutureTask<>(() -> loader.loadClass(PLUGIN, false));
            Thread.ofPlatform().start(other);
            loader.loadClass(PLUGIN, false);
            other.get();
        }))).anyMatch(run -> run.failure().toString().contains("duplicate class definition"));
    }

    static final class Plugin {
    }

    private static class Unlocked extends ClassLoader {
        static {
            registerAsParallelCapable();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.equals(PLUGIN)) {
                return super.loadClass(name, resolve);
            }
            Class<?> loaded = findLoadedClass(name);
            return loaded != null ? loaded : findClass(name);
        }

        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            try (var in = requireNonNull(Plugin.class.getResourceAsStream("UnlockedLoaderTest$Plugin.class"))) {
                byte[] bytes = in.readAllBytes();
                return defineClass(name, bytes, 0, bytes.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }

    /** It is called only under the lock of a child loader. */
    private static final class UnlockedParent extends Unlocked {
        static {
            registerAsParallelCapable();
        }
    }

    private static final class Overriding extends Unlocked {
        @Override
        public synchronized Class<?> loadClass(String name) throws ClassNotFoundException {
            return super.loadClass(name);
        }
    }

    private static final class Waiting extends Unlocked {
        @Override
        protected Class<?> findClass(String name) throws ClassNotFoundException {
            LockSupport.parkNanos(1_000_000);
            return super.findClass(name);
        }
    }

    private static final class Serial extends Unlocked {
        @Override
        protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            return super.loadClass(name, resolve);
        }
    }

    private static final class Parallel extends Unlocked {
        static {
            registerAsParallelCapable();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            synchronized (getClassLoadingLock(name)) {
                return super.loadClass(name, resolve);
            }
        }
    }
}
