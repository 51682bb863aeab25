package dev.detsim.agent.option;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds an option among system properties, environment variables or configuration parameters, under any spelling of its name. Every module
 * reads its options through this class. It has no lambdas or patterns, because the agent calls it while classes load.
 */
public final class OptionLookup {
    private static final String PREFIX = "detsim";

    private OptionLookup() {
    }

    /** Returns the value of an option without the white space around it, or null. An empty value counts as none. */
    public static @Nullable String find(Map<?, ?> source, String key) {
        for (String name : spellings(source.keySet(), key)) {
            Object value = source.get(name);
            String text = value == null ? "" : value.toString().replace("\0", "").strip();
            if (!text.isEmpty()) {
                return text;
            }
        }
        return null;
    }

    /** Returns the same, or an empty string if the option is not set. */
    public static String text(Map<?, ?> source, String key) {
        String value = find(source, key);
        return value == null ? "" : value;
    }

    /** Returns whether a value is a word for true, in any case. */
    public static boolean isTrue(String value) {
        return List.of("true", "yes", "on", "1").contains(value.toLowerCase(Locale.ROOT));
    }

    /** Returns whether a value is a word for false, in any case. */
    public static boolean isFalse(String value) {
        return List.of("false", "no", "off", "0").contains(value.toLowerCase(Locale.ROOT));
    }

    /** Returns the names that mean an option, in the order of their precedence: its key, its variable, then the others alphabetically. */
    public static List<String> spellings(Collection<?> names, String key) {
        List<String> found = new ArrayList<>();
        for (Object each : names) {
            if (each instanceof String name && areSame(name, key)) {
                found.add(name);
            }
        }
        if (found.size() > 1) {
            Collections.sort(found);
            for (String documented : List.of(variable(key), key)) {
                if (found.remove(documented)) {
                    found.add(0, documented);
                }
            }
        }
        return found;
    }

    /**
     * Returns whether two names are spellings of one option. Case and separators are ignored, as is the byte-order mark that editors put
     * before the first name in a file.
     */
    public static boolean areSame(String one, String other) {
        return matchedLength(one, other) == one.length();
    }

    /** Returns whether a name begins with {@code detsim} in any spelling, and so may be that of an option. */
    public static boolean hasPrefix(String name) {
        return matchedLength(name, PREFIX) >= 0;
    }

    /** Returns the environment variable for a key: {@code DETSIM_TIME_LIMIT} for {@code detsim.timeLimit}. */
    public static String variable(String key) {
        StringBuilder name = new StringBuilder();
        for (int i = 0; i < key.length(); i++) {
            if (i > 0 && Character.isUpperCase(key.charAt(i)) && Character.isLowerCase(key.charAt(i - 1))) {
                name.append('_');
            }
            name.append(key.charAt(i));
        }
        return name.toString().replace('.', '_').toUpperCase(Locale.ROOT);
    }

    /** Returns the index of a name's first letter after a prefix, or its length if there is none; -1 if it does not have the prefix. */
    private static int matchedLength(String name, String prefix) {
        int i = nextLetter(name, 0);
        int j = nextLetter(prefix, 0);
        while (i < name.length() && j < prefix.length()
                && Character.toLowerCase(name.charAt(i)) == Character.toLowerCase(prefix.charAt(j))) {
            i = nextLetter(name, i + 1);
            j = nextLetter(prefix, j + 1);
        }
        return j == prefix.length() ? i : -1;
    }

    /** Returns the index of the next ASCII letter or digit, or the length of the name. */
    private static int nextLetter(String name, int from) {
        int i = from;
        while (i < name.length() && !(name.charAt(i) < 0x80 && Character.isLetterOrDigit(name.charAt(i)))) {
            i++;
        }
        return i;
    }
}
