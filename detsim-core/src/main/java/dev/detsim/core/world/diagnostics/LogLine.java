package dev.detsim.core.world.diagnostics;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;

/**
 * A line of a logger: level, message and exception, read by reflection from the event of a library that this module
 * does not know.
 */
final class LogLine {
    private LogLine() {
    }

    /** A line with its end; {@code event} is text, or an event of Logback. */
    static String of(Object event, @Nullable Throwable thrown) {
        DetsimMode.enterReal();
        try {
            Object proxy = ask(event, "getThrowableProxy");
            String more = proxy != null ? "\n" + ask(proxy, "getClassName") + ": " + ask(proxy, "getMessage")
                    : thrown != null ? "\n" + thrown : "";
            return event + more + "\n";
        } finally {
            DetsimMode.exitReal();
        }
    }

    /** What the event says of itself; null if it is text, or of another library. */
    private static Object ask(Object of, String method) {
        if (of instanceof CharSequence) {
            return null;
        }
        try {
            Method m = of.getClass().getMethod(method);
            return m.invoke(of);
        } catch (ReflectiveOperationException none) {
            return null;
        }
    }
}
