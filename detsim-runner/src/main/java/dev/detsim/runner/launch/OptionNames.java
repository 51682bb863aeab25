package dev.detsim.runner.launch;

/** Compares the names of options. It is compiled for Java 17, because {@code detsim.skip} is read in the build's own JVM. */
public final class OptionNames {
    private OptionNames() {
    }

    /**
     * Returns whether two names are spellings of one option. Case and separators are ignored, as is the byte-order mark that editors put
     * before the first name in a file.
     */
    public static boolean areSame(String one, String other) {
        return normalize(one).equals(normalize(other));
    }

    private static String normalize(String name) {
        var letters = new StringBuilder(name.length()); // Each start compares every option with every property and variable.
        for (char c : name.toCharArray()) {
            if (c < 0x80 && Character.isLetterOrDigit(c)) {
                letters.append(Character.toLowerCase(c));
            }
        }
        return letters.toString();
    }
}
