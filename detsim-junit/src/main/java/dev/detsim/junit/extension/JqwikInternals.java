package dev.detsim.junit.extension;

import java.lang.reflect.Method;
import java.util.Objects;
import org.junit.platform.commons.support.ReflectionSupport;

/** Reads what jqwik's engine knows about a property, but its API does not expose. */
final class JqwikInternals {
    private JqwikInternals() {
    }

    /** Returns the result of a method without parameters. */
    static Object call(Object target, String method) {
        return Objects.requireNonNull(ReflectionSupport.invokeMethod(find(target, method), target));
    }

    /** Runs a method without parameters, and throws what the method throws. */
    static void run(Object target, String method) {
        ReflectionSupport.invokeMethod(find(target, method), target);
    }

    private static Method find(Object target, String method) {
        return ReflectionSupport.findMethod(target.getClass(), method).orElseThrow(() -> missing(target, method));
    }

    /** Returns the value of a field. */
    static Object field(Object target, String name) {
        try {
            var field = target.getClass().getDeclaredField(name);
            field.setAccessible(true);
            return field.get(target);
        } catch (ReflectiveOperationException e) {
            throw missing(target, name);
        }
    }

    private static IllegalStateException missing(Object target, String member) {
        return new IllegalStateException("jqwik's class [%s] has no member [%s]: expected jqwik 1.9.3; use that version"
                .formatted(target.getClass().getName(), member));
    }
}
