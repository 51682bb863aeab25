package dev.detsim.core.symptom;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** The syntax of the rules for symptoms and for data races: a mode and the names to ignore, as in {@code fail,-com.example.Cache}. */
public final class IgnoreList {
    private IgnoreList() {
    }

    /** Returns the rules that a text describes, or empty if it is malformed. */
    public static <M extends Enum<M>, R> Optional<R> parse(String text, M[] modes,
            BiFunction<M, List<String>, R> rules) {
        List<String> names = Stream.of(text.split(",-", -1)).skip(1).toList();
        boolean areNames = names.stream().allMatch(name -> name.matches("[\\p{L}_$][\\p{L}\\p{N}_$.<>-]*"));
        return Stream.of(modes).filter(mode -> areNames && text(mode, names).equals(text)).findFirst()
                .map(mode -> rules.apply(mode, names));
    }

    /** Returns the text that {@link #parse} reads. */
    public static String text(Enum<?> mode, List<String> names) {
        return mode.name().toLowerCase(Locale.ROOT) + String.join("", names.stream().map(",-"::concat).toList());
    }

    /** Returns whether a name or a code location is ignored. An entry stands for everything in it, as a class does for its methods. */
    public static boolean covers(List<String> ignored, String name) {
        return ignored.stream().filter(name::startsWith).anyMatch(outer -> name.length() == outer.length()
                || outer.endsWith(".") || ".$(".indexOf(name.charAt(outer.length())) >= 0);
    }
}
