package dev.detsim.runner.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads JSON (RFC 8259) as maps, lists, texts, numbers and flags. {@code null} is an empty {@link Optional}. */
public final class JsonReader {
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][+-]?\\d+)?");
    private static final Map<String, Object> WORDS = Map.of("true", true, "false", false, "null", Optional.empty());
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";
    /** No file that is meant for this reader comes near. */
    private static final int DEEPEST = 100;

    private final String text;
    private int at;
    private int depth;

    private JsonReader(String text) {
        this.text = text;
    }

    /** The value of a text; throws {@link IllegalArgumentException} where it is no JSON. */
    public static Object read(String text) {
        var reader = new JsonReader(text);
        var value = reader.value();
        reader.skipSpace();
        if (reader.at < text.length()) {
            throw reader.mistake("the end of the file");
        }
        return value;
    }

    private Object value() {
        skipSpace();
        return switch (next()) {
            case '{' -> object();
            case '[' -> list();
            case '"' -> string();
            default -> word();
        };
    }

    private Map<String, Object> object() {
        var members = new LinkedHashMap<String, Object>();
        parts('}', () -> {
            skipSpace();
            expect('"', "a name in quotes");
            at--;
            var name = string();
            skipSpace();
            expect(':', "a colon");
            members.put(name, value());
        });
        return members;
    }

    private List<Object> list() {
        var elements = new ArrayList<>();
        parts(']', () -> elements.add(value()));
        return elements;
    }

    private void parts(char end, Runnable part) {
        at++;
        if (++depth > DEEPEST) {
            throw mistake("at most " + DEEPEST + " levels of nested objects and arrays");
        }
        skipSpace();
        if (next() != end) {
            part.run();
            for (skipSpace(); next() == ','; skipSpace()) {
                at++;
                part.run();
            }
        }
        expect(end, "a comma or " + end);
        depth--;
    }

    private String string() {
        var value = new StringBuilder();
        for (at++; next() != '"'; at++) {
            if (next() < ' ') {
                throw mistake("a closing quote");
            }
            value.append(next() == '\\' ? escaped() : next());
        }
        at++;
        return value.toString();
    }

    private char escaped() {
        at++;
        if (next() == 'u' && text.length() > at + 4
                && text.substring(at + 1, at + 5).chars().allMatch(HexFormat::isHexDigit)) {
            at += 4;
            return (char) HexFormat.fromHexDigits(text, at - 3, at + 1);
        }
        var which = ESCAPES.indexOf(next());
        if (which < 0) {
            throw mistake("one of " + ESCAPES + " or u with four digits");
        }
        return ESCAPED.charAt(which);
    }

    private Object word() {
        for (var word : WORDS.entrySet()) {
            if (text.startsWith(word.getKey(), at)) {
                at += word.getKey().length();
                return word.getValue();
            }
        }
        var number = NUMBER.matcher(text).region(at, text.length());
        if (!number.lookingAt()) {
            throw mistake("a value");
        }
        at = number.end();
        return new BigDecimal(number.group());
    }

    private void skipSpace() {
        while (at < text.length() && " \t\r\n".indexOf(text.charAt(at)) >= 0) {
            at++;
        }
    }

    /** The next character; 0 at the end. */
    private char next() {
        return at < text.length() ? text.charAt(at) : 0;
    }

    private void expect(char wanted, String spoken) {
        if (next() != wanted) {
            throw mistake(spoken);
        }
        at++;
    }

    private IllegalArgumentException mistake(String expected) {
        var line = text.substring(0, Math.min(at, text.length())).lines().count();
        return new IllegalArgumentException("line %d: expected %s".formatted(Math.max(1, line), expected));
    }
}
