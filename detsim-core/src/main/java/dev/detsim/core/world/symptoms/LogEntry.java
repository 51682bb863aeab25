package dev.detsim.core.world.symptoms;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * An event of Logback or Log4j 2, or a record of {@code java.util.logging}. Use it in real mode.
 *
 * <p>It never formats an argument by the program's {@code toString}, which may have side effects or wait for a lock.
 */
record LogEntry(Object event) {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d?)}");

    /** Returns the name of its level. */
    String level() {
        return Fields.get(Fields.get(event, "level"), "levelStr", "name") instanceof String name ? name : "";
    }

    /** Returns the name of its logger without the package. */
    String logger() {
        return Fields.get(event, "loggerName") instanceof String name ? name.substring(name.lastIndexOf('.') + 1) : "";
    }

    @Nullable
    Throwable thrown() {
        Object own = Fields.get(event, "thrown", "throwableProxy");
        return own instanceof Throwable thrown ? thrown
                : Fields.get(own, "throwable") instanceof Throwable inner ? inner : null;
    }

    /** Returns the message as the library has formatted it, or else its pattern with the arguments that are plain values. */
    String message() {
        Object message = Fields.get(event, "formattedMessage", "message", "messageText");
        if (Fields.get(event, "formattedMessage") != null || message instanceof StringBuilder) {
            return String.valueOf(message);
        }
        // In Log4j 2, the message is an object with fields of its own.
        Object holder = message instanceof String ? event : message;
        if (Fields.get(holder, "formattedMessage") instanceof String formatted) {
            return formatted;
        }
        String pattern = text(
                Fields.get(holder, "message", "pattern", "messagePattern", "charSequence", "objectString", "obj"), "");
        return Fields.get(holder, "argumentArray", "parameters", "args", "argArray") instanceof Object[] values
                ? filled(pattern, values) : pattern;
    }

    private static String filled(String pattern, Object[] values) {
        var next = new AtomicInteger();
        return PLACEHOLDER.matcher(pattern).replaceAll(found -> {
            int index = found.group(1).isEmpty() ? next.getAndIncrement() : Integer.parseInt(found.group(1));
            return Matcher.quoteReplacement(index < values.length ? text(values[index], found.group()) : found.group());
        });
    }

    private static String text(@Nullable Object value, String otherwise) {
        return switch (value) {
            case Enum<?> constant -> constant.name();
            case Throwable thrown -> Exceptions.of(thrown).text();
            case Number number when number.getClass().getClassLoader() == null -> number.toString();
            case String _, StringBuilder _, Boolean _, Character _, Duration _, Instant _ -> String.valueOf(value);
            case null, default -> otherwise;
        };
    }
}
