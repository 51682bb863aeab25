package dev.detsim.core.race;

import dev.detsim.Race;
import dev.detsim.core.symptom.IgnoreList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Which data races are looked for, and what becomes of a test that has some.
 *
 * @param mode   what becomes of the test
 * @param silent names of fields, methods, classes and packages whose races are none
 */
public record RaceRules(Mode mode, List<String> silent) {
    /** Each race is told, and fails nothing. */
    public static final RaceRules NOTICE = new RaceRules(Mode.NOTICE, List.of());
    /** Nobody looks for any. */
    public static final RaceRules OFF = new RaceRules(Mode.OFF, List.of());
    /** What a text of them looks like. */
    public static final String EXPECTED =
            "notice, fail, stale or off, optionally followed by names to ignore, such as"
                    + " notice,-com.example.Cache.hits";

    /** What a race does. */
    public enum Mode {
        /** Nobody looks. */
        OFF,
        /** It is told. */
        NOTICE,
        /** It fails the test. */
        FAIL,
        /** It does its harm: plain fields may be read as they were before a write that nothing orders before the read. */
        STALE
    }

    /**
     * The rules that a text says: a mode, and after a minus each name that is not meant, separated by commas; empty if it says something
     * else.
     */
    public static Optional<RaceRules> parse(String text) {
        return IgnoreList.parse(text, Mode.values(), RaceRules::new);
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return IgnoreList.text(mode, silent);
    }

    /** Whether a race is none by these rules. */
    public boolean silence(Race race) {
        return Stream.of(race.memory().replace(DetsimRace.OBJECT, ""), race.first().place(), race.second().place())
                .anyMatch(name -> IgnoreList.covers(silent, name));
    }

    /** Returns whether a data race can fail a run, so that these rules belong in its plan. */
    public boolean canFailARun() {
        return mode == Mode.FAIL || mode == Mode.STALE;
    }
}
