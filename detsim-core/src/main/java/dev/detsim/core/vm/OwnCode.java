package dev.detsim.core.vm;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.security.CodeSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the line of the user's own code in a stack: that of a class from a directory and not from a jar, or else the first one outside of
 * the JDK. It loads no class, as the thread that does so may be the one that is looked at.
 */
public final class OwnCode {
    private static final Method FIND = find();
    private final Map<String, Boolean> known = new HashMap<>();

    /** The index of the innermost frame of that kind, or -1. */
    int in(List<StackTraceElement> stack, @Nullable ClassLoader loader) {
        int outside = -1;
        for (int i = 0; i < stack.size(); i++) {
            StackTraceElement frame = stack.get(i);
            if (!Whereabouts.isOfJdk(frame)) {
                if (has(frame.getClassName(), loader)) {
                    return i;
                }
                outside = outside < 0 ? i : outside;
            }
        }
        return outside;
    }

    /** Whether a class outside of the JDK is from a directory. */
    boolean has(String type, @Nullable ClassLoader loader) {
        return known.computeIfAbsent(type, name -> isFromDirectory(find(name, loader)));
    }

    /** Returns whether a class is from a directory, as the project's own classes are. */
    public static boolean isFromDirectory(@Nullable Class<?> type) {
        CodeSource source = type == null ? null : type.getProtectionDomain().getCodeSource();
        return source != null && source.getLocation() != null && source.getLocation().getPath().endsWith("/");
    }

    /** Returns the class with this name that a loader or one of its parents has loaded, or null. */
    public static @Nullable Class<?> find(String name, @Nullable ClassLoader loader) {
        for (ClassLoader l = loader; l != null; l = l.getParent()) {
            Class<?> type = loaded(l, name);
            if (type != null) {
                return type;
            }
        }
        return null;
    }

    private static @Nullable Class<?> loaded(ClassLoader by, String name) {
        try {
            return (Class<?>) FIND.invoke(by, name);
        } catch (IllegalAccessException | InvocationTargetException e) {
            throw new IllegalStateException("cannot query a class loader for its loaded classes", e);
        }
    }

    private static Method find() {
        try {
            return DetsimModules.open(ClassLoader.class.getDeclaredMethod("findLoadedClass", String.class));
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
    }
}
