package dev.detsim.maven;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Translates an expression of JUnit 4 categories, as Surefire read it before 3.6, into a tag expression. In that syntax, a name matches each
 * class whose name ends with it. Operators have no precedence, and group from the right. What follows the outermost parentheses is ignored.
 */
final class GroupExpression {
    private static final Pattern TOKEN = Pattern.compile("&&|\\|\\||[^\\s,!()&|]+|\\S");
    /** A single {@code &} or {@code |}, or a function such as {@code any()}. Only a tag expression has these. */
    private static final Pattern TAG_SYNTAX = Pattern.compile("(?<![&|])[&|](?![&|])|\\(\\)");
    private static final String AND = "(?i)&&|and";
    private static final String OR = "(?i)\\|\\||or|,";
    private static final String NOT = "!|NOT";
    private static final String NAME = "(?!(?:" + AND + "|" + OR + "|(?-i)NOT)$)[^,!()&|]+";

    private final String text;
    private final Deque<String> tokens;
    private final Function<String, List<String>> classes;

    private GroupExpression(String text, Function<String, List<String>> classes) {
        this.text = text;
        this.classes = classes;
        tokens = new ArrayDeque<>(tokens(text));
    }

    /** Returns the tag expression. {@code classes} returns the names of all classes that end with a text. */
    static String toTags(String groups, Function<String, List<String>> classes) throws Untranslatable {
        return TAG_SYNTAX.matcher(groups).find() ? groups : new GroupExpression(groups, classes).expression();
    }

    /** Returns whether an expression is more than a list of names with commas. */
    static boolean hasOperators(String groups) {
        return tokens(groups).stream().anyMatch(token -> !token.equals(",") && !token.matches(NAME));
    }

    private static List<String> tokens(String groups) {
        return TOKEN.matcher(groups).results().map(MatchResult::group).toList();
    }

    private String expression() throws Untranslatable {
        String sign = take(NOT) ? "!" : "";
        if (!take("\\(")) {
            return continued(sign + name());
        }
        String inner = continued("(" + expression() + ")");
        if (!take("\\)")) {
            throw malformed("[)]");
        }
        return sign + "(" + inner + ")";
    }

    private String continued(String left) throws Untranslatable {
        if (take(AND)) {
            return left + " & (" + expression() + ")";
        }
        return take(OR) ? left + " | (" + expression() + ")" : left;
    }

    /** The Vintage engine tags a test with the full names of its categories. */
    private String name() throws Untranslatable {
        String token = tokens.poll();
        if (token == null || !token.matches(NAME)) {
            throw malformed("the name of a category");
        }
        String name = token.replaceFirst("(?<=.)\\.class$", "");
        var matches = classes.apply(name);
        return matches.isEmpty() ? name : "(" + String.join(" | ", matches) + ")";
    }

    private boolean take(String pattern) {
        String next = tokens.peek();
        return next != null && next.matches(pattern) && tokens.remove(next);
    }

    private Untranslatable malformed(String expected) {
        return new Untranslatable("its groups [" + text + "] lack " + expected);
    }
}
