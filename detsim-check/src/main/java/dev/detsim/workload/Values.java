package dev.detsim.workload;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Turns the results of a test's code into values that the checkers can compare later. */
final class Values {

    private Values() {
    }

    /**
     * Returns a value that equals those of equal results. Arrays and collections are copied, because they may change.
     *
     * @throws AssertionError if the result has no {@code equals}, which would make the check meaningless
     */
    static Object comparable(Object result) {
        if (result.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(result)).mapToObj(i -> Array.get(result, i)).toList();
        }
        if (result instanceof Collection<?> elements) {
            return result instanceof Set ? new LinkedHashSet<>(elements) : new ArrayList<>(elements);
        }
        if (result instanceof Map<?, ?> entries) {
            return new LinkedHashMap<>(entries);
        }
        if (!hasEquals(result.getClass())) {
            throw new AssertionError("an operation returned an instance of [" + result.getClass().getName()
                    + "], which has no equals method: expected a value. Return its content, such as a string or a record");
        }
        return result;
    }

    static boolean hasEquals(Class<?> type) {
        try {
            return type.getMethod("equals", Object.class).getDeclaringClass() != Object.class;
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("bug in detsim: every class has an equals method", e);
        }
    }
}
