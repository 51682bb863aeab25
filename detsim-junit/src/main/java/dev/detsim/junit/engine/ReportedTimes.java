package dev.detsim.junit.engine;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Reports the start of a test whose seeds have run earlier, so that its time includes them. The JUnit Platform's events have no time, and each
 * build tool reads its own clock. This class therefore corrects the listeners of Surefire and Gradle. Any other listener sees an ordinary start.
 */
public final class ReportedTimes {
    private static final String SUREFIRE = "org.apache.maven.surefire.junitplatform.RunListenerAdapter";
    private static final String GRADLE =
            "org.gradle.api.internal.tasks.testing.junitplatform.JUnitPlatformTestExecutionListener";

    private ReportedTimes() {
    }

    /** Reports that a node has started so much earlier. */
    public static void start(EngineExecutionListener launcher, TestDescriptor node, Duration earlier) {
        var listeners = Collections.newSetFromMap(new IdentityHashMap<Object, Boolean>());
        if (earlier.toMillis() > 0) {
            collect(launcher, listeners);
        }
        var clocks = new IdentityHashMap<Object, Object>();
        named(GRADLE, listeners).forEach(gradle -> read(gradle, "clock").ifPresent(clock -> {
            clocks.put(gradle, clock);
            replaceClock(gradle, type -> behind(clock, type, earlier));
        }));
        try {
            launcher.executionStarted(node);
        } finally {
            clocks.forEach((gradle, clock) -> replaceClock(gradle, type -> clock));
        }
        named(SUREFIRE, listeners).forEach(
                surefire -> read(surefire, "testStartTime").ifPresent(times -> moveStart(times, node, earlier)));
    }

    /** Finds the listeners behind the launcher's adapters, which keep them in fields and lists. */
    private static void collect(Object value, Set<Object> found) {
        if (value instanceof List<?> list) {
            list.forEach(element -> collect(element, found));
        } else if ((value instanceof EngineExecutionListener || value instanceof TestExecutionListener)
                && found.add(value)
                && value.getClass().getName().startsWith("org.junit.platform.")) {
            fields(value).forEach(field -> read(value, field).ifPresent(next -> collect(next, found)));
        }
    }

    private static Stream<Object> named(String className, Set<Object> listeners) {
        return listeners.stream().filter(listener -> listener.getClass().getName().equals(className));
    }

    @SuppressWarnings("unchecked") // Only values that are numbers are replaced.
    private static void moveStart(Object times, TestDescriptor node, Duration earlier) {
        if (times instanceof Map<?, ?>) {
            ((Map<Object, Object>) times).replaceAll((test,
                    start) -> test instanceof TestIdentifier id && start instanceof Long millis
                            && id.getUniqueId().equals(node.getUniqueId().toString())
                                    ? Long.valueOf(millis - earlier.toMillis()) : start);
        }
    }

    private static Object behind(Object clock, Class<?> type, Duration earlier) {
        return !type.isInterface() ? clock
                : Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    Object result = method.invoke(clock, arguments);
                    return result instanceof Long millis ? Long.valueOf(millis - earlier.toMillis()) : result;
                });
    }

    private static void replaceClock(Object listener, Function<Class<?>, Object> clockOfType) {
        fields(listener).filter(field -> field.getName().equals("clock")).forEach(field -> {
            try {
                field.set(listener, clockOfType.apply(field.getType()));
            } catch (IllegalAccessException e) {
                // This JVM forbids changes of final fields, so Gradle reports the time from now on.
            }
        });
    }

    private static Optional<Object> read(Object owner, String name) {
        return fields(owner).filter(field -> field.getName().equals(name)).findFirst()
                .flatMap(field -> read(owner, field));
    }

    private static Optional<Object> read(Object owner, Field field) {
        return ReflectionSupport.tryToReadFieldValue(field, owner).toOptional();
    }

    private static Stream<Field> fields(Object owner) {
        return Simulations.lineage(owner.getClass()).flatMap(type -> Stream.of(type.getDeclaredFields()))
                .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible());
    }
}
