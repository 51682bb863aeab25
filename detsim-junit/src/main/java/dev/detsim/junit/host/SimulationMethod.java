package dev.detsim.junit.host;

import dev.detsim.Sim;
import dev.detsim.SimBody;
import dev.detsim.core.run.HostedBody;
import dev.detsim.core.run.Worlds;
import dev.detsim.junit.engine.SimulatedTest;
import dev.detsim.junit.engine.Simulations;
import dev.detsim.junit.extension.Aborts;
import dev.detsim.runner.common.Subject;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.support.hierarchical.ThrowableCollector;

/**
 * A method annotated with {@link dev.detsim.junit.Simulation}, which detsim calls directly.
 *
 * @param type the test class, which may have inherited the method
 * @param test the method
 */
public record SimulationMethod(Class<?> type, Method test) implements Subject {
    @Override
    public Optional<String> method() {
        return Optional.of(test.getName());
    }

    @Override
    public String id() {
        return type.getName() + "." + SimulatedTest.signature(test, Class::getName);
    }

    @Override
    public Map<String, List<String>> replayed() {
        return isOverloaded() ? Map.of(type.getName(), List.of(SimulatedTest.signature(test, Class::getName)))
                : selected();
    }

    @Override
    public boolean isOverloaded() {
        return Collections.frequency(Simulations.names(type), test.getName()) > 1;
    }

    @Override
    public Optional<List<String>> setUpMethods() {
        return Optional.of(Lifecycle.namesBefore(type));
    }

    @Override
    public SimBody body() throws NoSuchMethodException {
        var constructor = type.getDeclaredConstructor();
        var lifecycle = Lifecycle.of(type);
        var directories = TempDirs.of(type);
        constructor.setAccessible(true);
        test.setAccessible(true);
        lifecycle.before().forEach(method -> method.setAccessible(true));
        lifecycle.after().forEach(method -> method.setAccessible(true));
        directories.open();
        return new Body(constructor, directories, test, lifecycle);
    }

    /** Makes the test instance and calls its methods. */
    private record Body(Constructor<?> constructor, TempDirs directories, Method test, Lifecycle lifecycle)
            implements
                HostedBody {
        @Override
        public Class<?> host() {
            return constructor.getDeclaringClass();
        }

        @Override
        public void run(Sim sim) throws Throwable {
            var collector = new ThrowableCollector(Aborts::isAbort);
            collector.execute(() -> {
                var instance = instance();
                collector.execute(() -> call(instance, sim));
                for (var method : lifecycle.after()) {
                    collector.execute(() -> invoke(method, instance, sim));
                }
            });
            var thrown = collector.getThrowable();
            if (thrown != null) {
                throw Aborts.isAbort(thrown) ? Aborts.normalize(thrown) : thrown;
            }
        }

        private void call(Object instance, Sim sim) throws Throwable {
            try {
                for (var method : lifecycle.before()) {
                    invoke(method, instance, sim);
                }
                invoke(test, instance, sim);
            } catch (Throwable thrown) {
                if (Aborts.isAbort(thrown)) {
                    Worlds.beforeTeardown(); // A failed assumption must not hide a violation in the same step.
                }
                Worlds.failing(thrown);
                throw thrown;
            }
            if (!lifecycle.after().isEmpty()) {
                Worlds.beforeTeardown();
            }
        }

        private Object instance() throws Throwable {
            try {
                var instance = constructor.newInstance();
                directories.fill(instance);
                return instance;
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        }

        private static void invoke(Method method, Object instance, Sim sim) throws Throwable {
            try {
                method.invoke(instance, method.getParameterCount() == 0 ? new Object[0] : new Object[] {sim});
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        }
    }
}
