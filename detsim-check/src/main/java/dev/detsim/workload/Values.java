package dev.detsim.workload;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Turns the results of a test's code into values that the checkers can compare later. */
final class Values {
    private final Consumer<Object> opaqueParts;

    /** A record whose own {@code equals} would compare a part, such as an array, by identity. */
    private record Fields(Class<?> type, List<?> values) {
        @Override
        public String toString() {
            return type.getSimpleName() + values;
        }
    }

    /** An object that has {@code equals}, but no {@code hashCode} to match. */
    private record Unhashed(Object value) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Unhashed that && value.equals(that.value);
        }

        @Override
        public int hashCode() {
            return 0;
        }

        @Override
        public String toString() {
            return value.toString();
        }
    }

    private Values(Consumer<Object> opaqueParts) {
        this.opaqueParts = opaqueParts;
    }

    /** Fails the test if a method of a client has returned null. An exception would count as an unknown outcome. */
    static <T> T present(@Nullable T result, String method) {
        if (result == null) {
            throw new AssertionError(
                    method + " returned [null]: expected a result. Throw an exception if there is no answer");
        }
        return result;
    }

    /** Returns a copy of the numbers that a method of a client has returned, and fails the test if one is null. */
    static List<Long> numbers(@Nullable Collection<Long> result, String method) {
        var copy = new ArrayList<>(present(result, method));
        if (copy.contains(null)) {
            throw new AssertionError(
                    method + " returned [null] at index " + copy.indexOf(null) + ": expected a number");
        }
        return List.copyOf(copy);
    }

    static Object comparable(Object result) {
        return comparable(result, part -> {
        });
    }

    /**
     * Returns a value that equals those of results with the same content. Arrays and collections are copied, because they may change.
     *
     * @param opaqueParts takes each nested object that has no {@code equals}, and is therefore compared by identity
     * @throws AssertionError if the result itself has no {@code equals}, which would make the check meaningless
     */
    static Object comparable(Object result, Consumer<Object> opaqueParts) {
        if (result instanceof Integer || result instanceof Long || result instanceof Boolean
                || result instanceof String) {
            return result; // Reflection would take longer than most operations.
        }
        var values = new Values(opaqueParts);
        Object value = result instanceof Collection<?> elements ? values.ofElements(elements) : values.of(result);
        if (!hasEquals(value.getClass())) {
            throw lacksEquals(value);
        }
        return value;
    }

    static AssertionError lacksEquals(Object value) {
        return new AssertionError("an operation returned an instance of [" + value.getClass().getName()
                + "], which has no equals method: expected a value. Return its content, such as a string or a record");
    }

    private @Nullable Object ofNullable(@Nullable Object part) {
        return part == null ? null : of(part);
    }

    private Object of(Object part) {
        if (part.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(part)).mapToObj(i -> ofNullable(Array.get(part, i))).toList();
        }
        if (part instanceof Collection<?> elements
                && (part instanceof List || part instanceof Set || !hasEquals(part.getClass()))) {
            return ofElements(elements);
        }
        if (part instanceof Map<?, ?> entries) {
            var copy = new LinkedHashMap<@Nullable Object, @Nullable Object>();
            new LinkedHashMap<>(entries).forEach((key, value) -> copy.put(ofNullable(key), ofNullable(value)));
            return copy;
        }
        if (part instanceof Map.Entry<?, ?> entry) {
            return new AbstractMap.SimpleImmutableEntry<>(ofNullable(entry.getKey()), ofNullable(entry.getValue()));
        }
        return part instanceof Optional<?> optional ? optional.map(this::of) : ofObject(part);
    }

    private Object ofElements(Collection<?> elements) {
        var copy = Arrays.stream(elements.toArray()).map(this::ofNullable).toList();
        return elements instanceof Set ? new LinkedHashSet<>(copy) : new ArrayList<>(copy);
    }

    private Object ofObject(Object part) {
        var type = part.getClass();
        if (!hasEquals(type)) {
            opaqueParts.accept(part);
            return part;
        }
        // The equals that the compiler generates is final. A record with another one decides for itself.
        if (part instanceof Record && Modifier.isFinal(method(type, "equals", Object.class).getModifiers())) {
            return ofRecord(part);
        }
        return method(type, "hashCode").getDeclaringClass() == Object.class ? new Unhashed(part) : part;
    }

    /** Keeps the type of the record if it can, because tests read the history. */
    private Object ofRecord(Object part) {
        var fields = new ArrayList<@Nullable Object>();
        try {
            for (var component : part.getClass().getRecordComponents()) {
                var field = part.getClass().getDeclaredField(component.getName());
                fields.add(field.trySetAccessible() ? field.get(part) : component.getAccessor().invoke(part));
            }
        } catch (ReflectiveOperationException notExported) {
            return part;
        }
        var values = fields.stream().map(this::ofNullable).toList();
        if (IntStream.range(0, fields.size()).allMatch(i -> values.get(i) == fields.get(i))) {
            return part;
        }
        return values.equals(fields) ? copyOf(part, values) : new Fields(part.getClass(), values);
    }

    /** Returns an equal record that holds copies of the collections, or the original if its constructor cannot create one. */
    private static Object copyOf(Object original, List<?> values) {
        try {
            var constructor = original.getClass().getDeclaredConstructor(
                    Stream.of(original.getClass().getRecordComponents()).map(RecordComponent::getType)
                            .toArray(Class<?>[]::new));
            Object copy = constructor.trySetAccessible() ? constructor.newInstance(values.toArray()) : original;
            return copy.equals(original) ? copy : original;
        } catch (ReflectiveOperationException | IllegalArgumentException rejected) {
            return original;
        }
    }

    static boolean hasEquals(Class<?> type) {
        return method(type, "equals", Object.class).getDeclaringClass() != Object.class;
    }

    private static Method method(Class<?> type, String name, Class<?>... parameters) {
        try {
            return type.getMethod(name, parameters);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException("bug in detsim: every class has the method " + name, e);
        }
    }
}
