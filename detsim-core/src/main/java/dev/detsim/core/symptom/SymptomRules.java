package dev.detsim.core.symptom;

import java.util.List;
import java.util.Optional;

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
        return IgnoreList.parse(text, Mode.values(), SymptomRules::new);
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return IgnoreList.text(mode, ignored);
    }

    /** Returns the value of the plan option; empty unless these rules can fail a run. */
    public String inPlan() {
        return mode == Mode.FAIL ? text() : "";
    }

    /** Returns whether a likely bug has an effect. */
    public boolean counts(LikelyBug bug) {
        return mode != Mode.OFF && bug.names().stream().noneMatch(name -> IgnoreList.covers(ignored, name));
    }
}
