package dev.detsim.core.value;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Names for the objects of a run, such as {@code Lease#2}: the class, and the number in the order in which they were first asked for. It asks no
 * object for its hash, which would be another one in the run from then on.
 */
final class ObjectNames {
    /** It is looked through for each name, so that those who come later get no number. */
    private static final int MOST = 4096;
    private final Map<Class<?>, Known> all = new HashMap<>(); // never iterated

    /** The objects of one class. */
    private static final class Known {
        private @Nullable Object[] objects = new Object[4];
        private int size;
        private int last;

        /** From 1 on, or 0. Mostly it is the one that was asked for last. */
        int number(Object o) {
            if (size > 0 && objects[last] == o) {
                return last + 1;
            }
            for (int i = size - 1; i >= 0; i--) {
                if (objects[i] == o) {
                    last = i;
                    return i + 1;
                }
            }
            return size == MOST ? 0 : add(o);
        }

        private int add(Object o) {
            if (size == objects.length) {
                objects = java.util.Arrays.copyOf(objects, size * 2);
            }
            objects[size] = o;
            last = size;
            return ++size;
        }
    }

    String of(Object o) {
        int number = all.computeIfAbsent(o.getClass(), _ -> new Known()).number(o);
        return of(o.getClass()) + (number == 0 ? "" : "#" + number);
    }

    /** As it is written where its package is imported. */
    static String of(Class<?> type) {
        if (type.isArray()) {
            return of(type.componentType()) + "[]";
        }
        String name = type.getName();
        int lambda = name.indexOf("$$Lambda");
        String plain = lambda < 0 ? name : "lambda of " + simple(name.substring(0, lambda));
        return lambda < 0 ? simple(plain) : plain;
    }

    private static String simple(String name) {
        return name.substring(name.lastIndexOf('.') + 1).replaceAll("(?<=.)\\$", ".");
    }
}
