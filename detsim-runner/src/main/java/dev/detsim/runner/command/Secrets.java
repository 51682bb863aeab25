package dev.detsim.runner.command;

import java.util.Locale;
import java.util.regex.Pattern;

/** Recognizes properties that may hold a credential. A false alarm only makes the user type a value again, so the rules are broad. */
public final class Secrets {
    /** Matches a name whose words are in lower case and separated by spaces. Short terms count only at the end of a word, or as one. */
    private static final Pattern NAME = Pattern.compile("passw|passphrase|passcode|secret|token(?!iz)|credential"
            + "|authoriz|bearer|cookie|webhook|signature|(api|access|private) ?key|session ?id|sonar login"
            + "|(pwd|(?<!by|com)pass|(?<!mon)key|auth)\\b|\\b(pw|psw|pin|pat|otp|jwt|sig|sas|dsn|salt|creds?)\\b");
    private static final Pattern WORD_BREAK =
            Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");
    /** A name inside a value: in a query, a connection string, JSON, a header, or a list of options. */
    private static final Pattern INNER_NAME =
            Pattern.compile("(?<![\\w.-])(?:[\\w.-]++(?=[\"']?\\s*[=:])|--[\\w.-]++(?=\\s))");
    private static final Pattern SHAPE = Pattern.compile(String.join("|",
            "://[^/\\s]*@|(?<![\\w.-])[\\w.-]++:(?!//)[^\\s@]+@(?!sha256:)|://[^/\\s]*:\\S*@", // a login before a host
            "-----BEGIN ", "(?i:\\b(bearer|basic) \\S{8})", "\\beyJ[\\w-]{8,}\\.",
            "\\b(gh[pousr]_|github_pat_|glpat-|xox[a-z]-|[sr]k[-_]|npm_|hf_|hvs\\.|AIza)[\\w-]{10}",
            "\\b(AKIA|ASIA)[A-Z0-9]{16}", "\\p{XDigit}{32}"));
    private static final Pattern LONG_WORD = Pattern.compile("[A-Za-z0-9+/_-]{20,}");
    /** A place where random text changes between kinds of characters, which names and paths rarely do. */
    private static final Pattern CHANGE =
            Pattern.compile("[a-z](?=[A-Z0-9])|[A-Z](?=[0-9A-Z][a-z]|[0-9])|[0-9](?=[A-Za-z])");
    /** Random text has a change at least once in this many characters. */
    private static final int CHARACTERS_PER_CHANGE = 5;

    private Secrets() {
    }

    /** Returns whether the name or the value of a property suggests a credential. */
    public static boolean looksSecret(String name, String value) {
        if (value.matches("|true|false")) {
            return false;
        }
        return isSecretName(name) || SHAPE.matcher(value).find()
                || INNER_NAME.matcher(value).results()
                        .anyMatch(inner -> isSecretName(inner.group().replaceFirst("^-D", "")))
                || LONG_WORD.matcher(value).results().anyMatch(word -> looksRandom(word.group()));
    }

    private static boolean isSecretName(String name) {
        return NAME.matcher(WORD_BREAK.matcher(name).replaceAll(" ").toLowerCase(Locale.ROOT)).find();
    }

    private static boolean looksRandom(String word) {
        return CHANGE.matcher(word).results().count() * CHARACTERS_PER_CHANGE >= word.length();
    }
}
