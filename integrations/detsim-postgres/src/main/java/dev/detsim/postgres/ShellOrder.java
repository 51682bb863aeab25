package dev.detsim.postgres;

import java.text.Normalizer;
import java.util.Comparator;
import java.util.Locale;

/** The order in which the image's shell lists file names. */
final class ShellOrder {
    /** Debian's {@code en_US} ignores case, accents and punctuation. Names that differ only in those may have another order there. */
    private static final Comparator<String> ENGLISH =
            Comparator.comparing(ShellOrder::letters).thenComparing(Comparator.naturalOrder());

    private ShellOrder() {
    }

    /** Returns the order for a value of {@code LANG}. The image has no other locale, and Alpine's C library sorts by code point in any. */
    static Comparator<String> of(String tag, String language) {
        return language.matches("(?i)en_US\\.utf-?8") && !tag.contains("alpine") ? ENGLISH : Comparator.naturalOrder();
    }

    static String letters(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFD).replaceAll("[^\\p{L}\\p{N}$]", "")
                .toLowerCase(Locale.ROOT);
    }
}
