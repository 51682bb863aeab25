package dev.detsim.core.symptom;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The effect of a {@link LikelyBug} on its test.
 *
 * @param ignored the names of the forms that have no effect
 */
public record SymptomRules(Mode mode, List<String> ignored) {
    /** The default rules. */
    public static final SymptomRules NOTICE = new SymptomRules(Mode.NOTICE, List.of());
    /** The description of a valid text, for error messages. */
    public static final String EXPECTED =
            "notice, fail or off, optionally followed by names to ignore, such as fail,-com.example.Cache.evict";

    /** The effect. */
    public enum Mode {
        /** It has none. */
        OFF,
        /** It is listed after the sweep. */
        NOTICE,
        /** It fails the run. */
        FAIL
    }

    /** Parses a mode and the names to ignore, each after a comma and a minus sign. Returns empty for any other text. */
    public static Optional<SymptomRules> parse(String text) {
        List<String> words = List.of(text.split(",", -1));
        List<String> names = words.subList(1, words.size());
        return Stream.of(Mode.values()).filter(mode -> word(mode).equals(words.getFirst())).findFirst()
                .filter(_ -> names.stream().allMatch(name -> name.matches("-[\\p{L}_$][\\p{L}\\p{N}_$.<>-]*")))
                .map(mode -> new SymptomRules(mode, names.stream().map(name -> name.substring(1)).toList()));
    }

    private static String word(Mode mode) {
        return mode.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return word(mode) + ignored.stream().map(",-"::concat).collect(Collectors.joining());
    }

    /** Returns the value of the plan option; empty unless these rules can fail a run. */
    public String inPlan() {
        return mode == Mode.FAIL ? text() : "";
    }

    /** Returns whether a likely bug has an effect. A name also stands for everything in it, as a class does for its methods. */
    public boolean counts(LikelyBug bug) {
        return mode != Mode.OFF
                && ignored.stream().noneMatch(outer -> bug.names().stream().anyMatch(name -> isIn(name, outer)));
    }

    private static boolean isIn(String name, String outer) {
        return name.startsWith(outer)
                && (name.length() == outer.length() || outer.endsWith(".")
                        || ".$".indexOf(name.charAt(outer.length())) >= 0);
    }
}
