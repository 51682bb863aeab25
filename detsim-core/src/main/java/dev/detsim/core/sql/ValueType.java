package dev.detsim.core.sql;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * What a statement shows about the type of a value. PostgreSQL selects an operator by its types: {@code ||} appends to a text or an array but
 * merges two objects, and {@code -} subtracts a number but removes a key. The constants are ordered by how much they exclude.
 */
enum ValueType {
    /** A JSON or {@code hstore} object, or a value that could be one. */
    MAYBE_OBJECT,
    /** A text that a cast to JSON could turn into an object. */
    TEXT_OF_OBJECT,
    /** Any other text, or an array of texts. */
    KEY,
    /** Any other type, such as a number, an interval or a JSON array. */
    OTHER;

    private static final Pattern OBJECT = Pattern.compile("\\s*+(?:\\{\\s*+(?:}|\"[^\"]*+\"\\s*+:)|[\\w\"-]++\\s*+=>)");
    private static final Set<String> TEXTS = Set.of("text", "varchar", "char", "character", "bpchar", "citext");
    private static final Set<String> OBJECTS = Set.of("json", "jsonb", "hstore");

    /** Returns the type of a literal without a cast. A string with a digit can be a number or an interval. */
    static ValueType of(SqlToken literal) {
        if (OBJECT.matcher(literal.text()).lookingAt()) {
            return MAYBE_OBJECT;
        }
        return literal.text().chars().anyMatch(Character::isDigit) ? OTHER : KEY;
    }

    /** Returns the type of a function's result. */
    static ValueType ofCall(String function) {
        boolean mayBeObject = function.contains("json") ? !function.contains("array") : !Functions.isBuiltIn(function);
        return mayBeObject ? MAYBE_OBJECT : OTHER;
    }

    /** Returns the type after a cast. Only the content tells a JSON object from a JSON array. */
    ValueType castTo(String type) {
        boolean mayBeObject = this == MAYBE_OBJECT || this == TEXT_OF_OBJECT;
        if (TEXTS.contains(type)) {
            return mayBeObject ? TEXT_OF_OBJECT : KEY;
        }
        return mayBeObject && OBJECTS.contains(type) ? MAYBE_OBJECT : OTHER;
    }

    /** Returns whether it can name the keys of an object. */
    boolean isKey() {
        return this == TEXT_OF_OBJECT || this == KEY;
    }

    ValueType or(ValueType other) {
        return compareTo(other) >= 0 ? this : other;
    }
}
