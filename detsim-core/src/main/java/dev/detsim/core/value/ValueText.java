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
    private final SecretValues secrets = new SecretValues();

    /** Which object it is, such as {@code Lease#2}. */
    public String name(Object object) {
        return names.of(object);
    }

    /** Returns the value as it is now. It is masked if {@code label}, the name of its field, key or getter, makes it a secret. */
    public String of(@Nullable Object value, String label) {
        return text(value, label, DEPTH);
    }

    /** Notes that a value has this label, so that a secret is also masked where it has none. */
    public void see(@Nullable Object value, String label) {
        secrets.see(value, label);
    }

    /** Returns whether an array holds the characters or bytes of a secret. */
    boolean isSecretArray(@Nullable Object array, String label) {
        return (array instanceof char[] || array instanceof byte[]) && secrets.isSecret(array, label);
    }

    /** What stands for a value that may be another one later: its text as it is now. */
    public Frozen frozen(Object value, String label) {
        String text = of(value, label);
        boolean isCollection = value instanceof Collection || value instanceof Map;
        return new Frozen(text, !isCollection || Collected.isAll(text));
    }

    /** Whether it is a collection or an atomic object of the JDK, which may change while a field holds it. */
    public static boolean isHeld(Object value) {
        Class<?> type = value.getClass();
        return type.getClassLoader() == null && !type.isArray() && type.getName().startsWith("java.util.")
                && (value instanceof Collection || value instanceof Map || type.getName().contains(".atomic."));
    }

    private String text(@Nullable Object value, String label, int depth) {
        if (value != null && secrets.isSecret(value, label)) {
            return secrets.mask(value);
        }
        return switch (value) {
            case null -> "null";
            case Frozen earlier -> secrets.maskInside(earlier.text);
            case String text ->
                "\"" + cut(secrets.maskInside(text).replace("\\", "\\\\").replace("\n", "\\n").replace("\r", "\\r"))
                        + "\"";
            case Character letter -> "'" + letter + "'";
            case Enum<?> constant -> constant.name();
            case Class<?> type -> ObjectNames.of(type) + ".class";
            case Thread thread -> "thread " + thread.getName();
            case Optional<?> some ->
                some.map(one -> "Optional[" + text(one, label, depth) + "]").orElse("Optional.empty");
            default -> isOfJdk(value.getClass()) ? ofJdk(value, label, depth) : parts(value, label, depth);
        };
    }

    private static String cut(String text) {
        return text.length() <= MOST_LETTERS ? text : text.substring(0, MOST_LETTERS) + "…";
    }

    private static boolean isOfJdk(Class<?> type) {
        return type.getClassLoader() == null && !type.isArray();
    }

    private String ofJdk(Object value, String label, int depth) {
        return switch (value) {
            case AtomicInteger number -> Integer.toString(number.get());
            case AtomicLong number -> Long.toString(number.get());
            case AtomicBoolean flag -> Boolean.toString(flag.get());
            case AtomicReference<?> held -> text(held.get(), label, depth);
            default -> isValue(value.getClass()) ? cut(value.toString()) : parts(value, label, depth);
        };
    }

    private static boolean isValue(Class<?> type) {
        return type.getName().equals("java.util.UUID") || type == Boolean.class
                || VALUES.contains(type.getPackageName())
                || Number.class.isAssignableFrom(type) && type.getPackageName().equals("java.lang");
    }

    private String parts(Object value, String label, int depth) {
        if (depth == 0) {
            return name(value);
        }
        if (value.getClass().isArray()) {
            return Collected.ofArray(value, element -> text(element, label, depth - 1));
        }
        return value instanceof Record ? components(value, label, depth - 1)
                : Collected
                        .text(value,
                                (element, key) -> text(element, SecretValues.label(element, key, label), depth - 1))
                        .orElseGet(() -> name(value));
    }

    private String components(Object value, String label, int depth) {
        Class<?> type = value.getClass();
        RecordComponent[] parts;
        try {
            parts = type.getRecordComponents();
        } catch (LinkageError typeIsMissing) {
            return name(value);
        }
        return Stream.of(parts)
                .map(part -> {
                    Object component = FieldReader.read(value, type, part.getName(), part.getType());
                    return part.getName() + "="
                            + text(component, SecretValues.label(component, part.getName(), label), depth);
                })
                .collect(Collectors.joining(", ", ObjectNames.of(type) + "[", "]"));
    }
}
