package dev.detsim.core.secret;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Decides what is a secret, and masks it. A secret is recognized by the name before it, by its shape, or as the value of a system property,
 * an environment variable or an entry of a settings file with a secret's name. Commands and paths stay whole ({@link OwnTexts}).
 *
 * <p>Only outputs are masked. Trace hashes, oracles and the identity of failures use the original text. Masking a text twice changes nothing
 * more. On a thread of a world, call these methods in real mode.
 */
public final class Secrets {
    /** The text that replaces a secret. */
    public static final String MASK = "***";

    private static final Pattern INNER_NAME =
            Pattern.compile("(?<![\\w.-])(?:[\\w.-]++(?=[\"']?\\s*[=:])|--[\\w.-]++(?=\\s))");
    private static final Pattern LOGIN_OR_KEY = Pattern.compile(
            "://[^/\\s]*@|(?<![\\w.-])[\\w.-]++:(?!//)[^\\s@]+@(?!sha256:)|-----BEGIN |(?i:\\b(bearer|basic) \\S{8})|\\p{XDigit}{32}");

    /** A qualified name, or several methods joined by plus signs, before any parameters or further words. */
    private static final Pattern JAVA_NAME = Pattern.compile("[\\p{javaJavaIdentifierPart}.+]++(?![^(\\[ ])");

    /** Files with texts for people. Their keys often name a secret, as in {@code login.password=Password}. */
    private static final Pattern MESSAGES =
            Pattern.compile("(?i)(message|strings|bundle|label|i18n|l10n|error|texts)[^/\\\\]*$");

    private static final AtomicReference<KnownValues> KNOWN = new AtomicReference<>(new KnownValues(List.of()));
    /** Maximum number of settings that are remembered as examined. */
    private static final int MOST_EXAMINED = 10_000;
    /** The names and values that {@link #learnAll} has examined. It is never iterated. */
    private static final Set<Map.Entry<String, String>> EXAMINED = ConcurrentHashMap.newKeySet();

    private static final OwnTexts OWN = new OwnTexts();
    /** Learns the settings files that the JVM has opened since its last call. */
    private static volatile Runnable openedFiles = () -> {};

    static {
        learnAll(System.getenv());
        learnAll(System.getProperties());
    }

    private Secrets() {
    }

    /** Returns a text in which each secret is replaced by {@link #MASK}. */
    public static String mask(String text) {
        var hidden = SecretSyntax.find(text, false);
        known().find(text, false, hidden);
        OWN.reveal(text, hidden);
        return hidden.isEmpty() ? text : replace(text, hidden, 0, text.length());
    }

    /** Masks a text that begins with the name of a test. The class and the method stay whole, but parameters are the program's data. */
    public static String maskTestName(String text) {
        String masked = mask(text);
        var name = JAVA_NAME.matcher(text);
        return !name.lookingAt() || masked.startsWith(name.group()) ? masked
                : name.group() + mask(text.substring(name.end()));
    }

    /**
     * Declares that detsim has composed a line from names, paths and options, and returns it. From now on, {@link #mask} leaves the line whole,
     * also inside a longer text. The line must not contain any of the program's values.
     */
    public static String composed(String line) {
        String masked = mask(line);
        if (!masked.equals(line) && !masked.equals(MASK)) {
            OWN.add(line);
        }
        return line;
    }

    /** Returns whether a text could have been masked to {@code masked}, whatever the secrets were. */
    public static boolean matches(String masked, String text) {
        return matches(masked, text, false);
    }

    /** Returns the same for a beginning of the text. */
    public static boolean matchesBeginning(String masked, String text) {
        return matches(masked, text, true);
    }

    private static boolean matches(String masked, String text, boolean mayContinue) {
        String[] parts = masked.split("\\*{3}", -1);
        int at = text.startsWith(parts[0]) ? parts[0].length() : -1;
        for (int i = 1; i < parts.length && at >= 0; i++) {
            int found = i == parts.length - 1 && !mayContinue ? text.lastIndexOf(parts[i]) : text.indexOf(parts[i], at);
            at = found < at ? -1 : found + parts[i].length();
        }
        return mayContinue ? at >= 0 : at == text.length();
    }

    /**
     * Returns a masked part of raw traffic or of a file. The text around the part may name a secret in it, or hold the rest of one. Because the
     * syntax is unknown, everything after a word such as {@code AUTH} is masked too.
     */
    public static String maskRaw(String text, int from, int to) {
        var hidden = SecretSyntax.find(text, true);
        known().find(text, true, hidden);
        return replace(text, hidden, from, to);
    }

    /** Returns the words of a command or a reply, as Redis has them, without credentials and without the values that follow a secret's name. */
    public static List<String> maskWords(List<String> words) {
        var masked = new ArrayList<String>();
        String command = words.isEmpty() ? "" : words.get(0);
        boolean isLogin = false;
        String before = "";
        for (String word : words) {
            boolean isRule = command.equalsIgnoreCase("ACL") && word.matches("(?s)\"?[<>#!].+");
            masked.add(isLogin || isRule || isSecret(before, word) ? MASK : word);
            isLogin |= word.matches("(?i)AUTH2?") && command.matches("(?i)AUTH|HELLO|MIGRATE");
            before = word;
        }
        return masked;
    }

    private static String replace(String text, BitSet hidden, int from, int to) {
        var masked = new StringBuilder();
        int shown = from;
        for (int next = hidden.nextSetBit(from); next >= 0 && next < to; next = hidden.nextSetBit(shown)) {
            masked.append(text, shown, next).append(MASK);
            shown = Math.min(to, hidden.nextClearBit(next));
        }
        return masked.append(text, shown, to).toString();
    }

    /** Returns whether a field, a parameter, a column or a key with this name holds a secret if it has this value. */
    public static boolean isSecret(String name, String value) {
        return SecretName.of(name).hides(value);
    }

    /** Returns whether a name says that its value is a secret, and the value is so unusual that it can be masked under other names too. */
    public static boolean isSecretAnywhere(String name, String value) {
        return SecretName.of(name) == SecretName.CERTAIN && ValueShape.isDistinctive(value);
    }

    /** Returns whether a system property must not be stored. A replay needs the others, so a name that only mentions a secret is not enough. */
    public static boolean holdsSecret(String name, String value) {
        return isSecretSetting(name, value) || !mask(value).equals(value)
                || (!ValueShape.isPath(value) && looksLikeCredential(value));
    }

    /** Returns whether a printed command should omit a property. A false alarm only makes the user type a value again, so any sign counts. */
    public static boolean mayHoldSecret(String name, String value) {
        return !value.matches("|true|false") && (holdsSecret(name, value) || looksLikeCredential(value)
                || SecretName.isMentionedIn(name) || INNER_NAME.matcher(value).results()
                        .anyMatch(inner -> SecretName.isMentionedIn(inner.group().replaceFirst("^-D", ""))));
    }

    private static boolean looksLikeCredential(String value) {
        return LOGIN_OR_KEY.matcher(value).find() || ValueShape.hasRandomWord(value);
    }

    /** Among settings, a name such as {@code STRIPE_KEY} is a stronger sign than among a program's data. */
    private static boolean isSecretSetting(String name, String value) {
        var kind = SecretName.of(name);
        return kind.hides(value)
                || (kind == SecretName.POSSIBLE && ValueShape.isMixed(value) && !ValueShape.isPath(value));
    }

    /** Notes a system property or an environment variable. From now on, the secrets in its value are masked wherever they appear. */
    public static void learn(String name, String value) {
        var found = new ArrayList<String>();
        if (isSecretSetting(name, value)) {
            found.add(value.strip());
            value.lines().map(String::strip).filter(ValueShape::hasRandomWord).forEach(found::add);
        }
        var hidden = SecretSyntax.find(value, false);
        for (int next = hidden.nextSetBit(0); next >= 0; next = hidden.nextSetBit(hidden.nextClearBit(next))) {
            found.add(value.substring(next, hidden.nextClearBit(next)));
        }
        learnValues(found);
    }

    /** Does the same for each entry. It is cheap for entries that it has seen before. */
    public static void learnAll(Map<?, ?> settings) {
        if (EXAMINED.size() > MOST_EXAMINED) {
            EXAMINED.clear();
        }
        // The forEach of Properties would wait for its monitor, which a paused thread of a world may hold.
        for (Map.Entry<?, ?> setting : settings.entrySet()) {
            if (setting.getKey() instanceof String name && setting.getValue() instanceof String text
                    && !EXAMINED.contains(Map.entry(name, text))) {
                learn(name, text);
                EXAMINED.add(Map.entry(name, text));
            }
        }
    }

    /**
     * Does the same for each entry of a properties, dotenv, INI, TOML or YAML file. It is cheap for content that it has seen before.
     *
     * @param isInJar whether the file may belong to a library, which describes its settings under their names
     */
    public static void learnFile(String name, byte[] content, boolean isInJar) {
        var checksum = new CRC32();
        checksum.update(content);
        var version = Map.entry(name, content.length + " bytes, checksum " + checksum.getValue());
        if (!EXAMINED.contains(version)) {
            boolean hasMessages = MESSAGES.matcher(name).find();
            for (var entry : SettingsText.entries(content)) {
                boolean isPhrase = entry.getValue().strip().contains(" ");
                if (hasMessages ? !isPhrase && entry.getValue().matches(".*\\d.*") : !(isInJar && isPhrase)) {
                    learn(entry.getKey(), entry.getValue());
                }
            }
            EXAMINED.add(version);
        }
    }

    /** Sets the action that calls {@link #learnFile} for the files that the JVM has opened. It runs whenever the known values are needed. */
    public static void learnOpenedFilesWith(Runnable action) {
        openedFiles = action;
    }

    /** Returns whether a text contains the value of a secret setting, in any encoding that {@link #mask} recognizes. */
    public static boolean containsKnownValue(String text) {
        var hidden = new BitSet();
        known().find(text, false, hidden);
        return !hidden.isEmpty();
    }

    /** Returns the values that are masked wherever they appear, for another JVM of this test run. */
    public static List<String> knownValues() {
        return known().values();
    }

    /** Adds the {@link #knownValues} of another JVM. */
    public static void learnValues(List<String> values) {
        values.stream()
                .filter(value -> !Objects.requireNonNull(KNOWN.get()).values().contains(value)
                        && ValueShape.isDistinctive(value))
                .forEach(value -> KNOWN.updateAndGet(old -> old.with(value)));
    }

    /** Forgets all values, before a JVM serves another build. */
    public static void forget() {
        EXAMINED.clear();
        OWN.clear();
        KNOWN.set(new KnownValues(List.of()));
    }

    private static KnownValues known() {
        openedFiles.run();
        return Objects.requireNonNull(KNOWN.get());
    }
}
