package dev.detsim.core.race;

import dev.detsim.Race;
import java.util.List;
import java.util.Locale;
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
    private static final String NAME = "-[\\p{L}_$][\\p{L}\\p{N}_$.]*";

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
        List<String> words = List.of(text.split(",", -1));
        Optional<Mode> mode = Stream.of(Mode.values())
                .filter(m -> m.name().toLowerCase(Locale.ROOT).equals(words.getFirst())).findFirst();
        List<String> names = words.subList(1, words.size());
        return mode.filter(_ -> names.stream().allMatch(name -> name.matches(NAME)))
                .map(m -> new RaceRules(m, names.stream().map(name -> name.substring(1)).toList()));
    }

    /** Returns the text that {@link #parse} reads. */
    public String text() {
        return mode.name().toLowerCase(Locale.ROOT) + String.join("", silent.stream().map(",-"::concat).toList());
    }

    /** Whether a race is none by these rules. */
    public boolean silence(Race race) {
        return silent.stream()
                .anyMatch(name -> isIn(race.memory().replace(DetsimRace.OBJECT, ""), name)
                        || isIn(race.first().place(), name)
                        || isIn(race.second().place(), name));
    }

    private static boolean isIn(String place, String name) {
        String rest = place.startsWith(name) ? place.substring(name.length()) : "!";
        return rest.isEmpty() || name.endsWith(".") || ".($".indexOf(rest.charAt(0)) >= 0;
    }

    /** Returns whether a data race can fail a run, so that these rules belong in its plan. */
    public boolean canFailARun() {
        return mode == Mode.FAIL || mode == Mode.STALE;
    }
}
