package dev.detsim.core.secret;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** How strongly a name says that its value is a secret. The last word decides, so {@code accessToken} counts and {@code tokenCount} does not. */
enum SecretName {
    /** Such as {@code password} or {@code apiKey}. */
    CERTAIN,
    /** Such as {@code token}, which may also be a fencing token or a word of a parser. Numbers and short values are shown. */
    LIKELY,
    /** Such as {@code key}, which is mostly the key of a map. Only values that look random are hidden. */
    POSSIBLE,
    /** Any other name. */
    NONE;

    private static final int LONGEST_NAME = 200;
    private static final int SHORTEST_LIKELY_VALUE = 6;
    /** Every name that counts contains one of these. They spare most words the patterns. */
    private static final List<String> HINTS = List.of("pass", "secret", "cred", "pw", "psw", "auth", "key", "token",
            "pin",
            "otp", "jwt", "cookie", "bearer", "webhook", "sig", "session", "sas", "pat", "dsn", "salt", "login");

    // The patterns match words in lower case, with spaces between them.
    private static final String CERTAIN_WORDS =
            "(?:passw(?:or)?d|pass ?phrase|passcode|secret|credential|pwd|requirepass"
                    + "|masterauth|authorization|(?:api|access|private|secret|signing|encryption|master|license|account|ssh|hmac) ?key"
                    + "|\\b(?:access|refresh|o?auth|api|bearer|session|security|id) ?token|\\b(?:db|user|admin|root|store|key) ?pass"
                    + "|\\b(?:pw|psw|pin|otp|jwt|creds))s?";
    private static final String LIKELY_WORDS = "(?:tokens?|cookies?|bearer|webhook|sonar login|\\b(?:auth|pass|pat))";
    private static final String POSSIBLE_WORDS = "(?:(?<!mon)key|signature|session ?id|\\b(?:sig|sas|dsn|salt))";
    private static final Pattern ENDS_CERTAIN = Pattern.compile(CERTAIN_WORDS + "$");
    private static final Pattern ENDS_LIKELY = Pattern.compile(LIKELY_WORDS + "$");
    private static final Pattern ENDS_POSSIBLE = Pattern.compile(POSSIBLE_WORDS + "$");
    private static final Pattern HAS_CERTAIN = Pattern.compile(CERTAIN_WORDS + " ");
    private static final Pattern HAS_ANY =
            Pattern.compile(CERTAIN_WORDS + "\\b|passw|secret|token(?!iz)|authoriz|cookie"
                    + "|webhook|bearer|signature|sonar login|session ?id|((?<!by|com)pass|(?<!mon)key|auth)\\b"
                    + "|\\b(pat|sig|sas|dsn|salt|cred)\\b");
    /** A last word for something that describes or handles a secret. */
    private static final Pattern ENDS_HARMLESS = Pattern.compile(
            "\\b(?:count|length|size|limit|version|id|name|type|mode|url|uri|endpoint|host|file|path|dir|location|ttl|timeout"
                    + "|time|at|ms|millis|seconds|policy|status|state|prefix|header|field|encryption|algorithm|provider|encoder"
                    + "|manager|service|store|owner|enabled|required|exception|error|test)s?$|\\bexpir");
    private static final Pattern ENCODING = Pattern.compile("(?: (?:value|bytes|chars|string|text|hash|base|hex))+$");
    private static final Pattern CLASS_NAME = Pattern.compile("^(?:.*\\.)?[A-Z][\\w$]*[a-z][\\w$]*\\.");
    private static final Pattern WORD_BREAK =
            Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");

    static SecretName of(String name) {
        if (name.length() > LONGEST_NAME || !hasHint(name.toLowerCase(Locale.ROOT))) {
            return NONE;
        }
        String words = ENCODING.matcher(words(CLASS_NAME.matcher(name).replaceFirst("").replaceFirst("^-D", "")))
                .replaceFirst("");
        if (ENDS_CERTAIN.matcher(words).find()) {
            return CERTAIN;
        }
        boolean isQualified = HAS_CERTAIN.matcher(words).find() || name.contains("TOKEN_");
        if (ENDS_LIKELY.matcher(words).find() || (isQualified && !ENDS_HARMLESS.matcher(words).find())) {
            return LIKELY;
        }
        return ENDS_POSSIBLE.matcher(words).find() ? POSSIBLE : NONE;
    }

    /** Returns whether any word of a name suggests a secret. */
    static boolean isMentionedIn(String name) {
        return HAS_ANY.matcher(words(name)).find();
    }

    private static boolean hasHint(String name) {
        for (String hint : HINTS) {
            if (name.contains(hint)) {
                return true;
            }
        }
        return false;
    }

    private static String words(String name) {
        return WORD_BREAK.matcher(name).replaceAll(" ").strip().toLowerCase(Locale.ROOT);
    }

    /** Returns whether a value under such a name is a secret. */
    boolean hides(String value) {
        return this != NONE && !ValueShape.isPlaceholder(value) && !ValueShape.isPath(value) && switch (this) {
            case LIKELY -> value.length() >= SHORTEST_LIKELY_VALUE && !ValueShape.isNumber(value);
            case POSSIBLE -> ValueShape.hasRandomWord(value) && !ValueShape.hasUuid(value);
            default -> true;
        };
    }
}
