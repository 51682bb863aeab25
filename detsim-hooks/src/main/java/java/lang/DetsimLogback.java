package java.lang;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import jdk.internal.misc.Unsafe;

/** Reflective access to Logback, whose classes {@code java.base} cannot name. Call in real mode unless a method says otherwise. */
final class DetsimLogback {
    static final String CONTEXT = "ch.qos.logback.classic.LoggerContext";
    static final String FILE = "ch.qos.logback.core.FileAppender";
    static final String CONSOLE = "ch.qos.logback.core.ConsoleAppender";
    static final String STREAM = "ch.qos.logback.core.OutputStreamAppender";
    private static final String ATTACHABLE = "ch.qos.logback.core.spi.AppenderAttachable";
    private static final String LOGGER = "ch.qos.logback.classic.Logger";

    private DetsimLogback() {
    }

    /** Returns a field of a {@code Logger} or a {@code Level}; both classes are final. */
    static Object field(Object owner, String name) {
        try {
            Field field = owner.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(owner);
        } catch (ReflectiveOperationException e) {
            throw unsupported(name, e);
        }
    }

    static int number(Object level) {
        return (Integer) field(level, "levelInt");
    }

    static int levelOf(Object logger, Object event) {
        return number(invoke(method(logger, "ch.qos.logback.classic.spi.ILoggingEvent", "getLevel"), event));
    }

    /** Returns the logger of {@code context} that has the same name as {@code logger}, or null. */
    static Object namesake(Object context, Object logger) {
        return invoke(method(context, CONTEXT, "exists", String.class), context, field(logger, "name"));
    }

    /** Returns the appenders of a logger, or those that an appender such as {@code AsyncAppender} delegates to. */
    static List<Object> appenders(Object owner) {
        List<Object> all = new ArrayList<>();
        if (is(owner, ATTACHABLE)) {
            ((Iterator<?>) invoke(method(owner, ATTACHABLE, "iteratorForAppenders"), owner)).forEachRemaining(all::add);
        }
        return all;
    }

    /** Returns whether the events of a logger or an appender reach an appender of the given class. */
    static boolean reaches(Object owner, String type) {
        if (is(owner, type) || appenders(owner).stream().anyMatch(appender -> reaches(appender, type))) {
            return true;
        }
        Object parent = is(owner, LOGGER) && (Boolean) field(owner, "additive") ? field(owner, "parent") : null;
        return parent != null && reaches(parent, type);
    }

    /** Returns whether an object is an instance of a Logback type. May be called in any mode. */
    static boolean is(Object object, String type) {
        return isSubtype(object.getClass(), type);
    }

    private static boolean isSubtype(Class<?> type, String name) {
        if (type == null || type.getName().equals(name)) {
            return type != null;
        }
        for (Class<?> implemented : type.getInterfaces()) {
            if (isSubtype(implemented, name)) {
                return true;
            }
        }
        return isSubtype(type.getSuperclass(), name);
    }

    /** Returns the name of the class that called the running method of {@code Logger}. */
    static String caller() {
        return StackWalker.getInstance().walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .filter(name -> !DetsimOrigin.isHook(name) && !name.equals(LOGGER)).findFirst().orElse(""));
    }

    /** Loads a Logback type through the class loader of {@code beside}. */
    static Class<?> type(Object beside, String name) {
        try {
            return Class.forName(name, false, beside.getClass().getClassLoader());
        } catch (ClassNotFoundException e) {
            throw unsupported(name, e);
        }
    }

    static Method method(Object beside, String type, String name, Class<?>... parameters) {
        try {
            return type(beside, type).getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw unsupported(type + "." + name, e);
        }
    }

    /** Calls a method and rethrows its exception unwrapped. May be called in any mode. */
    static Object invoke(Method method, Object receiver, Object... arguments) {
        try {
            return method.invoke(receiver, arguments);
        } catch (InvocationTargetException e) {
            Unsafe.getUnsafe().throwException(e.getCause());
            throw new AssertionError(e);
        } catch (IllegalAccessException e) {
            throw unsupported(method.getName(), e);
        }
    }

    private static IllegalStateException unsupported(String member, ReflectiveOperationException cause) {
        return new IllegalStateException("this version of Logback has no [" + member + "]: expected Logback 1.x;"
                + " share it between nodes with -Ddetsim.share=org.slf4j.,ch.qos.logback.", cause);
    }
}
