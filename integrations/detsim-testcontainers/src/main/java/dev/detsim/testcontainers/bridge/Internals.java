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

    /** Sets the container's state. A created container has an ID, a started one also a description, and a stopped one neither. */
    void setState(@Nullable String id, @Nullable NodeInfo info) throws ReflectiveOperationException {
        field("containerId").set(container, id);
        field("containerInfo").set(container, info);
    }

    private static Field field(String name) throws NoSuchFieldException {
        Field field = GenericContainer.class.getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Returns whether the most derived class that declares a method with this name is the given one. */
    boolean isImplementedBy(String className, String method) {
        return declarers(method).limit(1).anyMatch(className::equals);
    }

    /** Returns whether a subclass from outside Testcontainers declares a method with this name. */
    boolean isOverridden(String method) {
        return declarers(method).anyMatch(name -> !name.startsWith("org.testcontainers."));
    }

    private Stream<String> declarers(String method) {
        return Stream.<Class<?>>iterate(container.getClass(), type -> type != Object.class, Class::getSuperclass)
                .filter(type -> Stream.of(type.getDeclaredMethods()).anyMatch(each -> each.getName().equals(method)))
                .map(Class::getName);
    }

    /** Calls a method that subclasses override. Returns its result, and throws what it throws. */
    @Nullable
    Object call(String name, @Nullable Object... arguments) throws Exception {
        Method method = Stream.of(GenericContainer.class.getDeclaredMethods())
                .filter(each -> each.getName().equals(name) && each.getParameterCount() == arguments.length).findFirst()
                .orElseThrow(() -> new NoSuchMethodException("GenericContainer." + name));
        method.setAccessible(true);
        try {
            return method.invoke(container, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
