package dev.detsim.core.race;

import dev.detsim.Race;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The data races of one run, each pair of places once. */
public final class Races {
    private final RaceRules rules;
    private final Set<String> known = new TreeSet<>();
    private final List<Race> found = new ArrayList<>();

    /** None yet. */
    public Races(RaceRules rules) {
        this.rules = rules;
    }

    /** Adds a race, unless it is known or ignored. Returns false if it is ignored. */
    public boolean add(Race race) {
        boolean counts = !rules.silence(race);
        if (counts && known.add(key(race))) {
            found.add(race);
        }
        return counts;
    }

    /** Whether it is for a field. */
    public static boolean isOfField(Race race) {
        return !race.memory().contains(" ") && !race.memory().startsWith("java.");
    }

    /** What tells a race from others: the field; for what belongs to no field, the places, whichever comes first. */
    public static String key(Race race) {
        return isOfField(race) ? race.memory()
                : Stream.of(race.first().place(), race.second().place()).sorted()
                        .collect(Collectors.joining(" ", race.memory() + " ", ""));
    }

    /** Those that were found, in the order in which they were. */
    public List<Race> found() {
        return List.copyOf(found);
    }
}
