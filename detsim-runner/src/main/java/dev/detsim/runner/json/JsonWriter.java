package dev.detsim.runner.json;

import dev.detsim.core.secret.Secrets;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.temporal.Temporal;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes values as JSON, in lines that people can read, too. Records are objects with their components as members, and an empty
 * {@link Optional} is a member that is not there. Secrets in strings are masked.
 */
public final class JsonWriter {
    /** An object or list that holds neither is on one line up to this length. */
    private static final int LONGEST_LINE = 200;
    private static final String INDENT = "  ";
    private static final Pattern HALF_PAIR = Pattern.compile("\\p{Cs}");

    private JsonWriter() {
    }

    /** The text of a record, map, collection, text, number, flag, enum constant or time, without a line break at its end. */
    public static String write(Object value) {
        return text(plain(value), "");
    }

    /**
     * Returns the same JSON as {@link #write}, escaped for an HTML script element. No string can end the element or start a comment,
     * and none contains a character that JavaScript treats as a line terminator.
     */
    public static String writeForScript(Object value) {
        return write(value).replace("<", "\\u003c").replace("\u2028", "\\u2028").replace("\u2029", "\\u2029");
    }

    /** The value in maps, lists, and what has no parts. */
    private static Object plain(Object value) {
        return switch (value) {
            case Record record -> members(Stream.of(record.getClass().getRecordComponents())
                    .filter(part -> !part.isAnnotationPresent(NotWritten.class))
                    .collect(Collectors.toMap(RecordComponent::getName, part -> value(part, record), (one, _) -> one,
                            LinkedHashMap::new)));
            case Map<?, ?> map -> members(map);
            case Collection<?> list -> list.stream().map(JsonWriter::plain).toList();
            case Enum<?> constant -> constant.toString();
            case Temporal time -> time.toString();
            default -> value;
        };
    }

    private static Object value(RecordComponent component, Record record) {
        try {
            var accessor = component.getAccessor();
            accessor.setAccessible(true);
            return accessor.invoke(record);
        } catch (ReflectiveOperationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static Map<String, Object> members(Map<?, ?> all) {
        var members = new LinkedHashMap<String, Object>();
        all.forEach((name, value) -> {
            if (!(value instanceof Optional<?> optional)) {
                members.put(name.toString(), plain(value));
            } else if (optional.isPresent()) {
                members.put(name.toString(), plain(optional.get()));
            }
        });
        return members;
    }

    private static String text(Object value, String indent) {
        return switch (value) {
            case Map<?, ?> map -> "{" + parts(map.entrySet(), map.values(), indent,
                    member -> quoted(member.getKey().toString()) + ": " + text(member.getValue(), indent + INDENT))
                    + "}";
            case List<?> list -> "[" + parts(list, list, indent, element -> text(element, indent + INDENT)) + "]";
            case BigDecimal number -> number.toPlainString();
            case Number _, Boolean _ -> value.toString();
            default -> quoted(Secrets.mask(value.toString()));
        };
    }

    private static <T> String parts(Collection<T> parts, Collection<?> values, String indent,
            Function<T, String> text) {
        var texts = parts.stream().map(text).toList();
        var line = String.join(", ", texts);
        var isFlat = values.stream().noneMatch(value -> value instanceof Map || value instanceof List<?> list
                && !list.isEmpty());
        return isFlat && line.length() <= LONGEST_LINE ? line
                : texts.stream().collect(Collectors.joining(",\n" + indent + INDENT, "\n" + indent + INDENT,
                        "\n" + indent));
    }

    /** Half of a surrogate pair becomes U+FFFD, because strict parsers such as jq reject it even if it is escaped. */
    private static String quoted(String text) {
        if (isPlainAscii(text)) {
            return '"' + text + '"';
        }
        var json = new StringBuilder("\"");
        HALF_PAIR.matcher(text).replaceAll("\uFFFD").chars().forEach(letter -> json.append(switch (letter) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\t' -> "\\t";
            default -> Character.isISOControl(letter) || Character.isSurrogate((char) letter)
                    ? "\\u%04x".formatted(letter) : Character.toString(letter);
        }));
        return json.append('"').toString();
    }

    private static boolean isPlainAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char letter = text.charAt(i);
            if (letter < ' ' || letter > '~' || letter == '"' || letter == '\\') {
                return false;
            }
        }
        return true;
    }
}
