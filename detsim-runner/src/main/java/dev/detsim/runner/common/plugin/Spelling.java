package dev.detsim.runner.common.plugin;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/** Names as people type them. */
public final class Spelling {
    private Spelling() {
    }

    /** What was meant, if it is a slip: at most one of three letters after {@code prefix} is wrong. */
    public static Optional<String> nearest(String typed, String prefix, Collection<String> known) {
        var most = typed.length() < 3 ? 0 : Math.max(1, (typed.length() - prefix.length()) / 3);
        return known.stream().filter(name -> Math.abs(name.length() - typed.length()) <= most)
                .min(Comparator.<String>comparingInt(name -> distance(typed, name))
                        .thenComparing(name -> !typed.startsWith(name))
                        .thenComparing(name -> name))
                .filter(name -> distance(typed, name) <= most);
    }

    /** How many letters are missing, too many, wrong, or changed places with the next; one that is small or capital is not wrong. */
    private static int distance(String typed, String known) {
        var one = typed.toLowerCase(Locale.ROOT);
        var other = known.toLowerCase(Locale.ROOT);
        var rows = new int[one.length() + 1][other.length() + 1];
        for (var i = 0; i <= one.length(); i++) {
            for (var j = 0; j <= other.length(); j++) {
                rows[i][j] = i == 0 || j == 0 ? i + j : Math.min(
                        rows[i - 1][j - 1] + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1),
                        1 + Math.min(rows[i - 1][j], rows[i][j - 1]));
                if (i > 1 && j > 1 && one.charAt(i - 1) == other.charAt(j - 2)
                        && one.charAt(i - 2) == other.charAt(j - 1)) {
                    rows[i][j] = Math.min(rows[i][j], rows[i - 2][j - 2] + 1);
                }
            }
        }
        return rows[one.length()][other.length()];
    }
}
