package dev.detsim.core.secret;

import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** What the characters of a value say about it, whatever its name is. */
final class ValueShape {
    private static final int SHORTEST_MIXED = 6;
    private static final int SHORTEST_WORD = 8;
    /** Random text changes between kinds of characters at least once in this many. */
    private static final int CHARACTERS_PER_CHANGE = 5;

    /** No value, a flag, a small count, a parameter of a statement or a template, or what is masked already. */
    private static final Pattern PLACEHOLDER = Pattern.compile(
            "(?s)(?i:null|nil|none|true|false)|-?\\d{0,3}|VALUE|\\?|\\$\\d{1,3}|\\$\\{[\\w.]+}|Optional\\.empty|\\[]|(?:\\\\?\\*){3}.*");
    private static final Pattern NUMBER = Pattern.compile("-?[\\d.,]+");
    private static final Pattern PATH = Pattern.compile("(?:/[\\w.@ -]*+/|/[a-z]++$|[A-Z]:\\\\)[\\w.@:;~/\\\\ -]*+");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern LONG_WORD = Pattern.compile("[A-Za-z0-9+/_-]{20,}");
    private static final Pattern CHANGE =
            Pattern.compile("[a-z](?=[A-Z0-9])|[A-Z](?=[0-9A-Z][a-z]|[0-9])|[0-9](?=[A-Za-z])");
    /** Up to three words in one case or capitalized, and then perhaps a small number. */
    private static final Pattern NAME = Pattern
            .compile("(?:(?:\\p{Lu}?\\p{Ll}{2,15}+(?!\\p{Ll})|\\p{Lu}{2,15}+(?!\\p{L}))[ ._-]?){1,3}\\d{0,4}");
    /** Defaults and keywords that are long enough to pass for a password, and that reports contain for other reasons. */
    private static final Set<String> COMMON = Set.of("password", "postgres", "postgresql", "changeme", "changeit",
            "localhost", "database", "rabbitmq", "cassandra", "keycloak", "disabled", "required", "optional",
            "external");

    private ValueShape() {
    }

    static boolean isPlaceholder(String value) {
        return PLACEHOLDER.matcher(value).matches();
    }

    static boolean isNumber(String value) {
        return NUMBER.matcher(value).matches();
    }

    /** Returns whether a value is an absolute path, as in {@code PWD}. A key in Base64 can begin with a slash too, but has no dot or hyphen. */
    static boolean isPath(String value) {
        return PATH.matcher(value).matches() && !(value.matches("[A-Za-z0-9/]+") && hasRandomWord(value));
    }

    /** Returns whether a value looks like the name of a directory or a class, such as {@code test-classes} or {@code Inventory2}. */
    static boolean isLikeName(String value) {
        return NAME.matcher(value).matches();
    }

    static boolean hasUuid(String value) {
        return UUID.matcher(value).find();
    }

    /** Returns whether a value has both letters and other characters, and is not short. */
    static boolean isMixed(String value) {
        return value.length() >= SHORTEST_MIXED && value.chars().anyMatch(Character::isLetter)
                && value.chars().anyMatch(each -> !Character.isLetter(each));
    }

    static boolean hasRandomWord(String value) {
        return LONG_WORD.matcher(value).results().anyMatch(
                word -> CHANGE.matcher(word.group()).results().count() * CHARACTERS_PER_CHANGE >= word.group()
                        .length());
    }

    /** Returns whether a value is unlikely to occur in a report by chance. */
    static boolean isDistinctive(String value) {
        return (isMixed(value) || value.length() >= SHORTEST_WORD) && !isPlaceholder(value) && !isPath(value)
                && !COMMON.contains(value.toLowerCase(Locale.ROOT));
    }
}
