package dev.detsim.tests.twin;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.stream.Stream;

/** Calls the JDK's private methods, for rules that no public API reaches on this platform. It needs {@code java.lang} to be open. */
public final class Internals {
    private Internals() {
    }

    /** Returns the lookup that can access every member. */
    public static MethodHandles.Lookup lookup() throws ReflectiveOperationException {
        Method trusted = Class.forName("java.lang.DetsimMembers").getDeclaredMethod("trusted");
        trusted.setAccessible(true);
        return (MethodHandles.Lookup) trusted.invoke(null);
    }

    /** Calls the method of a class that has this name and takes so many arguments. The receiver counts as the first argument. */
    public static Object call(String type, String name, Object... arguments) throws Throwable {
        Method method = Stream.of(Class.forName(type).getDeclaredMethods()).filter(m -> m.getName().equals(name)
                && m.getParameterCount() + (Modifier.isStatic(m.getModifiers()) ? 0 : 1) == arguments.length)
                .findFirst().orElseThrow(() -> new NoSuchMethodException(type + "." + name));
        return lookup().unreflect(method).invokeWithArguments(arguments);
    }
}
