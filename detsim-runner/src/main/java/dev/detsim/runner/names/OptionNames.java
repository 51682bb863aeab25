package dev.detsim.runner.names;

import java.util.Locale;

/** Compares the names of options. */
public final class OptionNames {
    private OptionNames() {
    }

    /**
     * Returns whether two names are spellings of one option. Case and separators are ignored, as is the byte-order mark that editors put
     * before the first name in a file.
     */
    public static boolean areSame(String one, String other) {
        // Each start compares every option with every property and variable, so this stops at the first difference.
        int i = nextLetter(one, 0);
        int j = nextLetter(other, 0);
        while (i < one.length() && j < other.length()
                && Character.toLowerCase(one.charAt(i)) == Character.toLowerCase(other.charAt(j))) {
            i = nextLetter(one, i + 1);
            j = nextLetter(other, j + 1);
        }
        return i == one.length() && j == other.length();
    }

    /** Returns the environment variable for a key: {@code DETSIM_TIME_LIMIT} for {@code detsim.timeLimit}. */
    public static String variable(String key) {
        return key.replace('.', '_').replaceAll("(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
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
