package dev.detsim.core.secret;

import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the secrets that a text itself gives away: by a name before them, as in a query, a header, JSON, XML or SQL, or by their shape. It looks
 * at each word once, and applies patterns only behind the few words that matter.
 */
final class SecretSyntax {
    private static final int SHORTEST_TOKEN = 14;
    /** Maximum number of characters of a value that are examined. It bounds the work on a text that repeats a name. */
    private static final int LONGEST_VALUE = 16_384;

    private static final Set<String> LOGIN_COMMANDS = Set.of("AUTH", "AUTH2", "PASS", "LOGIN");
    private static final Pattern ASSIGNMENT =
            Pattern.compile("(\\\\*+[\"'`]|])?[ \\t]*+(=>|:=|=|:)(?![=:])([ \\t]*+)(?!:)");
    /** What comes between a name and a literal, as in {@code PASSWORD E'x'} or {@code setPassword("x")}. */
    private static final Pattern BEFORE_LITERAL =
            Pattern.compile("(?i)(?: for \\S++ ?= ?|\\(| ++(?:to )?[en]?)(?=['\"]|\\$\\$)");
    private static final Pattern AFTER_IDENTIFIED =
            Pattern.compile("(?i)(?: (?:with|via) \\w++)? (?:by|as|using) (?:password[ (])?");
    /** A cast or a function around a literal, as in {@code crypt('x', …)}. */
    private static final Pattern WRAPPER = Pattern.compile("(?:\\w{0,20}+\\()?[EN]?(?=')");
    private static final Pattern QUOTE = Pattern.compile("\\\\*+[\"']|\\$\\$|\\[(?=[^]\\n]{0,999}])");
    /** A value ends at white space, and before the next parameter. */
    private static final Pattern UNQUOTED = Pattern.compile("(?:(?i:bearer|basic|token|negotiate|apikey) )?"
            + "(?:[^\\s\"&;,\\\\]|\\\\(?![rn\"])|[&;,](?![\\w.%\\[\\]-]{1,99}=|[\\s\"]|$))*+");
    private static final Pattern COOKIES = Pattern.compile("(?:[\\w.-]++=[^\\s;\"\\\\]*+(?:; ?)?)++");
    private static final Pattern END_OF_LINE = Pattern.compile("\\r|\\n|\\\\[rn]|\\z");
    private static final Pattern QUALIFIED = Pattern.compile("(?:\\d++|(?:.*\\.)?[A-Z][\\w$]*+)\\.\\w.*");
    private static final Pattern CODE = Pattern.compile("[A-Za-z]++(?:\\.[A-Za-z][\\w$]*+)++[:#(]?.*");
    /** The digests of properties in a fingerprint, which a replay compares. */
    private static final Pattern DIGESTS = Pattern.compile("props:(?:[\\w.%+*-]++=\\p{XDigit}{2,4}+\\b,?)++");

    private static final Pattern TOKEN = Pattern.compile("eyJ[\\w-]{8,}+\\.[\\w.-]++|(?:AKIA|ASIA)[A-Z0-9]{16}"
            + "|(?:gh[pousr]_|github_pat_|glpat-|xox[a-z]-|(?:[sr]k[-_]|npm_|hf_|hvs\\.)(?=[\\w-]*[A-Z\\d])|AIza)[\\w-]{10,}+");
    private static final Pattern AFTER_SCHEME = Pattern.compile(" (?![A-Z]?[a-z]{1,15}+\\b(?!-))([\\w.~+/-]{8,}+=*+)");
    private static final Pattern LOGIN_IN_URL = Pattern
            .compile("://(?:[^/\\s:@\"]{0,99}+:(?!\\d++[/?,;])([^\\s\"]{1,200}?)@(?![^/\\s]*@)|([\\w.-]{16,200}+)@)");
    private static final Pattern LOGIN_OF_ORACLE = Pattern.compile(":\\w++/([^\\s@]{1,200}+)@");
    private static final Pattern PRIVATE_KEY = Pattern.compile(" [A-Z ]{0,20}PRIVATE KEY-----((?:[^-]|-(?!----))*+)");
    private static final Pattern COLUMNS = Pattern.compile("(?i) into [\\w.\"`]++ ?\\(([^()]{1,2000}+)\\) ?values ?");
    private static final Pattern LITERAL_OR_PUNCTUATION =
            Pattern.compile("'(?:[^'\\\\]|''|\\\\.)*+'?|[\\w.$]++|[(),;]");

    private final String text;
    private final boolean isRaw;
    private final BitSet hidden = new BitSet();

    private SecretSyntax(String text, boolean isRaw) {
        this.text = text;
        this.isRaw = isRaw;
    }

    /** Returns the positions of the characters to hide. In raw traffic, a secret's name in an unknown syntax hides the rest of its message. */
    static BitSet find(String text, boolean isRaw) {
        var syntax = new SecretSyntax(text, isRaw);
        for (int at = 0; at < text.length();) {
            int end = at;
            while (end < text.length() && isOfWord(text.charAt(end))) {
                end++;
            }
            at = end == at ? at + 1 : Math.max(syntax.examine(at, end), syntax.hidden.nextClearBit(end));
        }
        return syntax.hidden;
    }

    private static boolean isOfWord(char letter) {
        return letter < 128 && (Character.isLetterOrDigit(letter) || letter == '_' || letter == '.' || letter == '-');
    }

    /** Hides what a word announces, and returns the position at which the search continues. */
    private int examine(int start, int end) {
        String word = text.substring(start, end);
        Matcher digests = word.equals("props") ? at(DIGESTS, start) : null;
        if (digests != null) {
            return digests.end();
        }
        hideShapes(word, start, end);
        if (isRaw || (end < text.length() && "=:\"'`\\] \t>(".indexOf(text.charAt(end)) >= 0)) {
            var name = SecretName.of(word);
            boolean hasValue = name != SecretName.NONE && hideValue(word, name, start, end);
            if (isRaw && !hasValue && (name == SecretName.CERTAIN || isLoginCommand(word, start))) {
                hideRestOfMessage(end);
            }
        }
        return end;
    }

    private boolean isLoginCommand(String word, int start) {
        boolean beginsLine = start == 0 || text.charAt(start - 1) == '\n';
        return LOGIN_COMMANDS.contains(beginsLine ? word.toUpperCase(Locale.ROOT) : word);
    }

    private void hideShapes(String word, int start, int end) {
        if (word.length() >= SHORTEST_TOKEN) {
            hide(at(TOKEN, start), 0);
        }
        if (text.startsWith("://", end)) {
            Matcher login = at(LOGIN_IN_URL, end);
            hide(login, 1);
            hide(login, 2);
        }
        switch (word.toLowerCase(Locale.ROOT)) {
            case "bearer", "basic" -> hide(at(AFTER_SCHEME, end), 1);
            case "thin", "oci" -> hide(at(LOGIN_OF_ORACLE, end), 1);
            case "-----begin" -> hide(at(PRIVATE_KEY, end), 1);
            case "identified" -> hideAfter(at(AFTER_IDENTIFIED, end), SecretName.CERTAIN);
            case "insert", "replace" -> hideColumns(at(COLUMNS, end));
            default -> {
                // No other word has a syntax of its own.
            }
        }
    }

    /** Hides the value that follows a name, if it is a secret. Returns whether the syntax is known. */
    private boolean hideValue(String word, SecretName name, int start, int end) {
        Matcher assignment = at(ASSIGNMENT, end);
        if (assignment != null) {
            hideAssigned(word, name, assignment);
        } else if (text.startsWith(">", end) && text.startsWith("<", start - 1)) {
            int close = text.indexOf('<', end);
            hideIf(name, end + 1, close < 0 ? end + 1 : close);
        } else if (word.startsWith("--") && text.startsWith(" ", end) && !text.startsWith(" -", end)) {
            hideFrom(end + 1, name);
        } else {
            return name == SecretName.CERTAIN && hideAfter(at(BEFORE_LITERAL, end), name);
        }
        return true;
    }

    /**
     * Prose has colons too, as in {@code invalid token: expected 3}, and so has a report after the name of a test. A field that a report shows with
     * its class was masked when its value was put into words.
     */
    private void hideAssigned(String word, SecretName name, Matcher assignment) {
        int from = assignment.end();
        boolean isColon = assignment.group(2).equals(":") && assignment.group(1) == null;
        boolean isSpaced = !assignment.group(3).isEmpty();
        Matcher cookies = word.toLowerCase(Locale.ROOT).endsWith("cookie") ? at(COOKIES, from) : null;
        if (cookies != null) {
            hide(cookies, 0);
        } else if (!hideQuoted(from, name) && !((isColon || isSpaced) && QUALIFIED.matcher(word).matches())) {
            int to = endOfUnquoted(from);
            String value = text.substring(from, to);
            boolean standsOut =
                    (ValueShape.isMixed(value) && (isSpaced || (name == SecretName.CERTAIN && !value.contains(":"))))
                            || (isSpaced && at(END_OF_LINE, to) != null);
            if (!isColon || (standsOut && !CODE.matcher(value).matches())) {
                hideIf(name, from, to);
            }
        }
    }

    private boolean hideAfter(@Nullable Matcher introduction, SecretName name) {
        if (introduction != null) {
            hideQuoted(introduction.end(), name);
        }
        return introduction != null;
    }

    private void hideFrom(int from, SecretName name) {
        if (!hideQuoted(from, name)) {
            hideIf(name, from, endOfUnquoted(from));
        }
    }

    /** Returns whether a quote or a bracket is at this position. A quote before white space closes a text that ends with the name. */
    private boolean hideQuoted(int position, SecretName name) {
        Matcher wrapper = at(WRAPPER, position);
        Matcher quote = at(QUOTE, wrapper == null ? position : wrapper.end());
        if (quote != null && quote.end() < text.length() && !Character.isWhitespace(text.charAt(quote.end()))) {
            hideIf(name, quote.end(), endOfQuoted(quote.end(), quote.group().equals("[") ? "]" : quote.group()));
        }
        return quote != null;
    }

    /** A value whose end was cut off ends with its line. */
    private int endOfQuoted(int from, String quote) {
        int limit = Math.min(text.length(), from + LONGEST_VALUE);
        int at = from;
        while (at < limit && text.charAt(at) != '\n') {
            boolean isDoubled = quote.equals("'") && text.startsWith("''", at);
            if (!isDoubled && text.startsWith(quote, at)) {
                break;
            }
            at += isDoubled || text.charAt(at) == '\\' ? 2 : 1;
        }
        return Math.min(at, limit);
    }

    /** Punctuation at the end belongs to the text around the value. An object is no value: its members have names of their own. */
    private int endOfUnquoted(int from) {
        Matcher value = text.startsWith("{", from) ? null : at(UNQUOTED, from);
        int to = value == null ? from : value.end();
        while (to > from && ".:)]}>'`".indexOf(text.charAt(to - 1)) >= 0 && !text.startsWith("${", from)) {
            to--;
        }
        return to;
    }

    /** Hides the values that an {@code INSERT} gives to columns with a secret's name, in each of its rows. */
    private void hideColumns(@Nullable Matcher columns) {
        if (columns == null) {
            return;
        }
        List<SecretName> names = Stream.of(columns.group(1).split(",", -1)).map(SecretName::of).toList();
        Matcher next = LITERAL_OR_PUNCTUATION.matcher(text).region(columns.end(), text.length());
        int depth = 0;
        int column = 0;
        while (next.find() && (depth > 0 || "(,".contains(next.group()))) {
            switch (next.group()) {
                case "(" -> column = depth++ == 0 ? 0 : column;
                case ")" -> depth--;
                case "," -> column += depth == 1 ? 1 : 0;
                default -> hideLiteral(next, column < names.size() ? names.get(column) : SecretName.NONE);
            }
        }
    }

    private void hideLiteral(Matcher literal, SecretName name) {
        if (literal.group().startsWith("'")) {
            hideIf(name, literal.start() + 1, endOfQuoted(literal.start() + 1, "'"));
        } else if (ValueShape.isNumber(literal.group())) {
            hideIf(name, literal.start(), literal.end());
        }
    }

    /** If the name ends its line, as in the protocol of Redis or in a form, the value is in a later one. */
    private void hideRestOfMessage(int end) {
        boolean hasArgument = text.startsWith(" ", end);
        int from = hasArgument ? end + 1 : end;
        int to = from;
        while (to < text.length() && !(hasArgument && (text.charAt(to) == '\r' || text.charAt(to) == '\n'))) {
            to++;
        }
        if (!text.substring(from, to).isBlank()) {
            hidden.set(from, to);
        }
    }

    private void hideIf(SecretName name, int from, int to) {
        if (name.hides(text.substring(from, to))) {
            hidden.set(from, to);
        }
    }

    private void hide(@Nullable Matcher match, int group) {
        if (match != null && match.start(group) >= 0) {
            hidden.set(match.start(group), match.end(group));
        }
    }

    private @Nullable Matcher at(Pattern pattern, int position) {
        Matcher match = pattern.matcher(text).region(position, Math.min(text.length(), position + LONGEST_VALUE));
        return match.lookingAt() ? match : null;
    }
}
