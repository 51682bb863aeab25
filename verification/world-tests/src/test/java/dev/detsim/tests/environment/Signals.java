package dev.detsim.tests.environment;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** {@code sun.misc.Signal} by reflection, since the compiler warns of whoever names it. */
final class Signals {
    private static final Class<?> SIGNAL = type("sun.misc.Signal");
    private static final Class<?> HANDLER = type("sun.misc.SignalHandler");
    /** The system's own way with a signal. */
    static final Object DEFAULT = constant("SIG_DFL");
    /** Nothing happens. */
    static final Object IGNORE = constant("SIG_IGN");

    private Signals() {
    }

    private static Class<?> type(String name) {
        try {
            return Class.forName(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object constant(String name) {
        try {
            return HANDLER.getField(name).get(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Sets a handler, which gets the signal, and returns the one before. */
    static Object handle(String signal, Consumer<Object> handler) {
        return handle(signal, Proxy.newProxyInstance(HANDLER.getClassLoader(), new Class<?>[] {HANDLER},
                (_, _, arguments) -> {
                    handler.accept(arguments[0]);
                    return null;
                }));
    }

    /** Sets one of the constants, or a handler that was there before. */
    static Object handle(String signal, Object handler) {
        return invoke(method("handle", SIGNAL, HANDLER), null, signal(signal), handler);
    }

    /** Sends a signal to the process itself. */
    static void raise(String signal) {
        invoke(method("raise", SIGNAL), null, signal(signal));
    }

    /** Calls a handler that was there before. */
    static void call(Object handler, Object signal) {
        try {
            invoke(HANDLER.getMethod("handle", SIGNAL), handler, signal);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object signal(String name) {
        try {
            return SIGNAL.getConstructor(String.class).newInstance(name);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Method method(String name, Class<?>... parameters) {
        try {
            return SIGNAL.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object invoke(Method method, @Nullable Object receiver, Object... arguments) {
        try {
            return method.invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(e);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
