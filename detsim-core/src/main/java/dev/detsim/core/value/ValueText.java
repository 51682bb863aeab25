package dev.detsim.core.value;

import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The text of a value that a program has: of numbers, texts, constants, dates, records and collections of such what they are, of all else the
 * class and which object it is. It calls no method that the program could have written, and asks no object for its hash. To be used in real mode.
 */
public final class ValueText {
    private static final int MOST_LETTERS = 60;
    private static final int DEPTH = 3;

    /**
     * What a value was that may be another one later.
     *
     * @param text  its text then
     * @param isAll whether that tells all of it: not of a long collection, nor of one that cannot be looked at
     */
    public record Frozen(String text, boolean isAll) {
    }

    private static final Set<String> VALUES = Set.of("java.time", "java.math");
    private final ObjectNames names = new ObjectNames();

    /** Which object it is, such as {@code Lease#2}. */
    public String name(Object object) {
        return names.of(object);
    }

    /** The value as it is now. */
    public String of(@Nullable Object value) {
        return text(value, DEPTH);
    }

    /** What stands for a value that may be another one later: its text as it is now. */
    public Frozen frozen(Object value) {
        String text = of(value);
        boolean isCollection = value instanceof Collection || value instanceof Map;
        return new Frozen(text, !isCollection || Collected.isAll(text));
    }

    /** Whether it is a collection or an atomic object of the JDK, which may change while a field holds it. */
    public static boolean isHeld(Object value) {
        Class<?> type = value.getClass();
        return type.getClassLoader() == null && !type.isArray() && type.getName().startsWith("java.util.")
                && (value instanceof Collection || value instanceof Map || type.getName().contains(".atomic."));
    }

    private String text(@Nullable Object value, int depth) {
        return switch (value) {
            case null -> "null";
            case Frozen earlier -> earlier.text;
            case String text -> "\"" + cut(text.replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r")) + "\"";
            case Character letter -> "'" + letter + "'";
            case Enum<?> constant -> constant.name();
            case Class<?> type -> ObjectNames.of(type) + ".class";
            case Thread thread -> "thread " + thread.getName();
            case Optional<?> some -> some.map(one -> "Optional[" + text(one, depth) + "]").orElse("Optional.empty");
            default -> isOfJdk(value.getClass()) ? ofJdk(value, depth) : parts(value, depth);
        };
    }

    private static String cut(String text) {
        return text.length() <= MOST_LETTERS ? text : text.substring(0, MOST_LETTERS) + "…";
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null && !type.isArray();
    }

    private String ofJdk(Object value, int depth) {
        return switch (value) {
            case AtomicInteger number -> Integer.toString(number.get());
            case AtomicLong number -> Long.toString(number.get());
            case AtomicBoolean flag -> Boolean.toString(flag.get());
            case AtomicReference<?> held -> text(held.get(), depth);
            default -> isValue(value.getClass()) ? cut(value.toString()) : parts(value, depth);
        };
    }

    private static boolean isValue(Class<?> type) {
        return type.getName().equals("java.util.UUID") || type == Boolean.class
                || VALUES.contains(type.getPackageName())
                || Number.class.isAssignableFrom(type) && type.getPackageName().equals("java.lang");
    }

    private String parts(Object value, int depth) {
        if (depth == 0) {
            return name(value);
        }
        if (value.getClass().isArray()) {
            return Collected.ofArray(value, element -> text(element, depth - 1));
        }
        return value instanceof Record ? components(value, depth - 1)
                : Collected.text(value, element -> text(element, depth - 1)).orElseGet(() -> name(value));
    }

    private String components(Object value, int depth) {
        Class<?> type = value.getClass();
        RecordComponent[] parts;
        try {
            parts = type.getRecordComponents();
        } catch (LinkageError typeIsMissing) {
            return name(value);
        }
        return Stream.of(parts)
                .map(part -> part.getName() + "="
                        + text(FieldReader.read(value, type, part.getName(), part.getType()), depth))
                .collect(Collectors.joining(", ", ObjectNames.of(type) + "[", "]"));
    }
}
