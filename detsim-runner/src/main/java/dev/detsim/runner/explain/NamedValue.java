package dev.detsim.runner.explain;

import dev.detsim.core.secret.Secrets;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Finds the value that a failure is about, such as the key of a lost order, so that the report can show where it was sent. */
public final class NamedValue {
    private static final Pattern QUOTED = Pattern.compile("\"([^\"\\s]{3,64})\"");
    private static final Pattern LIST = Pattern.compile("\\[\"[^\\[\\]]*]");

    private NamedValue() {
    }

    /** Returns the first quoted word of a message. If it has lists, the shortest one counts, as it names the elements that differ. */
    public static Optional<String> in(String original) {
        String message = Secrets.mask(original);
        var place = LIST.matcher(message).results().map(MatchResult::group).min(Comparator.comparingInt(String::length))
                .orElse(message);
        return QUOTED.matcher(place).results().map(quoted -> quoted.group(1))
                .filter(value -> !value.contains(Secrets.MASK)).findFirst();
    }
}
