package dev.detsim.core.plan;

import dev.detsim.core.secret.Secrets;
import java.util.regex.Pattern;

/** Compares the messages of failures by their words, and ignores the values that differ between two runs of the same bug. */
final class MessagePattern {
    /** Maximum number of characters that a plan states. */
    private static final int STATED = 120;
    /** Maximum number of characters in a pattern. Baseline entries depend on it. */
    private static final int PATTERN_LENGTH = 100;
    /** Maximum number of characters that are compared. A message can have megabytes. */
    private static final int COMPARED = 10_000;
    private static final String OPENING = "<[{";
    private static final String CLOSING = ">]}";
    /** Terminal colors, control characters and unpaired surrogates, also in the forms that a headline gives them. */
    private static final Pattern UNPRINTABLE =
            Pattern.compile("\u001b\\[[0-9;]*m|[\\p{Cntrl}\\p{Cs}\uFFFD\uFFFE\uFFFF]|\\\\r|\\\\u00[0-7]\\p{XDigit}");
    /** The name of an invariant and the description of an assertion are in brackets, but they are not values. */
    private static final Pattern NAME = Pattern.compile("^((?:invariant |[\\w$.]+: )?)\\[([^]]*)]");
    /** A word with a digit, a number, or an identity hash, with its unit of time. */
    private static final Pattern NUMBER =
            Pattern.compile("(?:@\\p{XDigit}++|-?\\b[a-zA-Z_]*+\\d(?:[.,-]?\\w)*+)(?: (?:[nµum]?s|min|h)\\b)?");
    /** A number with the digits and separators of any locale. The seed chooses the locale of a node. */
    private static final Pattern LOCAL_NUMBER =
            Pattern.compile("\\p{Cf}?\u2212?\\p{Nd}++(?:[\u066b\u066c\u00a0\u202f\u2019]\\p{Nd}++)*+");
    private static final Pattern SINGLE_QUOTED = Pattern.compile("(?<!\\w)'[^']*+'(?!\\w)");
    private static final Pattern LIST = Pattern.compile("#(?:,? #)++");
    private static final Pattern PLURAL = Pattern.compile("(# \\p{L}+)s\\b");

    private MessagePattern() {
    }

    /** Returns the first line of a message as a plan can hold it, cut after a word if it is long. */
    static String beginning(String message) {
        String line = firstLine(message);
        return line.length() <= STATED ? line : line.substring(0, Math.max(0, line.lastIndexOf(' ', STATED)));
    }

    /** Returns whether a message begins with the stated text, apart from the values in both. A mask in the stated text stands for any text. */
    static boolean matches(String stated, String message) {
        String words = withoutValues(stated);
        return withoutValues(beginning(message)).equals(words)
                || Secrets.matchesBeginning(words, withoutValues(message));
    }

    private static String printable(String text) {
        return PlanReader.spaced(
                UNPRINTABLE.matcher(text.substring(0, Math.min(text.length(), COMPARED))).replaceAll(" "));
    }

    private static String withoutValues(String message) {
        String words = withoutEnclosed(NAME.matcher(printable(message)).replaceFirst("$1($2)"));
        return PLURAL.matcher(LIST.matcher(NUMBER.matcher(words).replaceAll("#")).replaceAll("#")).replaceAll("$1");
    }

    /** Replaces each value in brackets or quotes. A value that is not closed ends with the text, which may have been cut. */
    private static String withoutEnclosed(String text) {
        StringBuilder words = new StringBuilder();
        int depth = 0;
        boolean isQuoted = false;
        for (int i = 0; i < text.length(); i++) {
            char next = text.charAt(i);
            boolean wasOutside = depth == 0 && !isQuoted;
            if (next == '"' && depth == 0) {
                isQuoted = !isQuoted;
            } else if (!isQuoted && OPENING.indexOf(next) >= 0) {
                depth++;
            } else if (depth > 0 && CLOSING.indexOf(next) >= 0 && text.charAt(i - 1) != '-') {
                depth--;
            }
            if (wasOutside) {
                words.append(depth == 0 && !isQuoted ? next : '#');
            }
        }
        return words.toString();
    }

    /** Returns the first words of a message without its values. They are equal for two runs of the same bug. */
    static String of(String message) {
        String words = withoutValues(
                LOCAL_NUMBER.matcher(SINGLE_QUOTED.matcher(firstLine(message)).replaceAll("0")).replaceAll("0"));
        return words.substring(0, Math.min(words.length(), PATTERN_LENGTH));
    }

    private static String firstLine(String message) {
        return message.lines().map(MessagePattern::printable).filter(text -> !text.isEmpty()).findFirst().orElse("");
    }
}
