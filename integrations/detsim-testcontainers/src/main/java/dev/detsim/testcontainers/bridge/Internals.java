package dev.detsim.testcontainers.bridge;

import static java.util.Objects.requireNonNull;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.testcontainers.containers.GenericContainer;

/** The members of {@link GenericContainer} that are not public. They are the same in Testcontainers 1.21 and 2.0. */
record Internals(GenericContainer<?> container) {
    Object get(String name) throws ReflectiveOperationException {
        return requireNonNull(field(name).get(container));
    }

    /** Makes the container count as started with this node, or as stopped. */
    void setInfo(@Nullable NodeInfo info) throws ReflectiveOperationException {
        field("containerId").set(container, info == null ? null : info.getId());
        field("containerInfo").set(container, info);
    }

    private static Field field(String name) throws NoSuchFieldException {
        Field field = GenericContainer.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Returns the name of the most derived class that declares a method of {@link GenericContainer}. */
    String implementer(String name) {
        Class<?> type = container.getClass();
        while (Stream.of(type.getDeclaredMethods()).noneMatch(each -> each.getName().equals(name))) {
            type = requireNonNull(type.getSuperclass());
        }
        return type.getName();
    }

    /** Calls a method that subclasses override, and throws what it throws. */
    void call(String name, Object... arguments) throws Throwable {
        Method method = Stream.of(GenericContainer.class.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length).findFirst()
                .orElseThrow(() -> new NoSuchMethodException("GenericContainer." + name));
        method.setAccessible(true);
        try {
            method.invoke(container, arguments);
        } catch (InvocationTargetException e) {
            throw requireNonNull(e.getCause());
        }
    }
}
