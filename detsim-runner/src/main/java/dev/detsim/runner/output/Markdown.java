package dev.detsim.runner.output;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps a program's text from becoming HTML, an image, a link or emphasis in CommonMark and in GitHub's dialect of it. */
final class Markdown {
    /** Backslash escapes, code spans and unpaired backticks, found from left to right as a Markdown parser finds them. */
    private static final String KEPT = "\\\\\\p{Punct}|(`++).*?(?<!`)\\1(?!`)|`+";
    /** Characters that start markup. An underscore inside a word does not. */
    private static final String MARKUP = "[<\\[*~]|](?=\\()|&(?=#?\\w+;)|:(?=//)|(?<=(?i:www))\\.|(?<!\\p{Alnum})_";
    private static final Pattern TOKEN = Pattern.compile(KEPT + "|(?<markup>" + MARKUP + ")", Pattern.DOTALL);

    private Markdown() {
    }

    /** Returns a line in which only code spans and backslash escapes keep their meaning. */
    static String escape(String line) {
        return TOKEN.matcher(line).replaceAll(token -> Matcher.quoteReplacement(escaped(token)));
    }

    private static String escaped(MatchResult token) {
        var markup = token.group("markup");
        return markup == null ? token.group() : markup.equals("<") ? "&lt;" : "\\" + markup;
    }
}
