package dev.detsim.core.command;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A parser for the scripts of {@code sh -c} that only list commands. It rejects variables, patterns, pipes and most redirections. */
final class ShellScript {
    private static final String PART = "'([^']*+)'|\"([^\"$`\\\\]*+)\"|([\\w@%+=:,./-]++)";
    private static final Pattern WORD_PART = Pattern.compile(PART);
    private static final Pattern TOKEN = Pattern.compile(
            "[ \t]*+(?:(?<end>;|&&|\n)|(?<redirect>[12]?> ?/dev/null|2>&1)(?![^\\s;&])|(?<word>(?:" + PART
                    + ")++)(?![^\\s;&]))");

    /**
     * One command of a script.
     *
     * @param redirections such as {@code 2>/dev/null}, in their order
     * @param mustSucceed  whether {@code &&} follows it
     */
    record Call(List<String> words, List<String> redirections, boolean mustSucceed) {
    }

    private ShellScript() {
    }

    /** Returns the commands of a script, or empty if it needs a real shell. */
    static Optional<List<Call>> parse(String script) {
        String text = script.strip();
        var calls = new ArrayList<Call>();
        var words = new ArrayList<String>();
        var redirections = new ArrayList<String>();
        Matcher token = TOKEN.matcher(text.endsWith(";") ? text : text + ";");
        while (token.regionStart() < token.regionEnd()) {
            if (!token.lookingAt()) {
                return Optional.empty();
            }
            if (token.group("word") != null) {
                words.add(unquoted(token.group("word")));
            } else if (token.group("redirect") != null) {
                redirections.add(token.group("redirect"));
            } else if (words.isEmpty() || words.getFirst().contains("=")) {
                return Optional.empty();
            } else {
                calls.add(new Call(List.copyOf(words), List.copyOf(redirections), token.group("end").equals("&&")));
                words.clear();
                redirections.clear();
            }
            token.region(token.end(), token.regionEnd());
        }
        return Optional.of(calls);
    }

    private static String unquoted(String word) {
        return WORD_PART.matcher(word).replaceAll(part -> Matcher.quoteReplacement(
                part.group(1) != null ? part.group(1) : part.group(2) != null ? part.group(2) : part.group(3)));
    }
}
