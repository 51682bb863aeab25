package dev.detsim.runner.sweep;

import dev.detsim.Race;
import dev.detsim.core.plan.StatedFailure;
import dev.detsim.core.race.Races;
import java.util.List;
import java.util.stream.Stream;

/** The failure of a run that has data races, although {@code detsim.races} is {@code fail}. */
public final class DataRaceError extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final String identity;

    private DataRaceError(Race race) {
        super("a data race on " + race.memory());
        identity = Races.isOfField(race) ? StatedFailure.withoutGeneratedParts(race.memory())
                : race.memory().replaceAll("\\d+", "") + Stream.of(race.first(), race.second())
                        .map(access -> StatedFailure.withoutGeneratedParts(access.place().replaceFirst("\\(.*", "")))
                        .sorted().toList();
        setStackTrace(new StackTraceElement[0]);
    }

    /** Returns the error for the first race, which suppresses those for the others. */
    public static DataRaceError of(List<Race> races) {
        var error = new DataRaceError(races.getFirst());
        races.stream().skip(1).map(DataRaceError::new).forEach(error::addSuppressed);
        return error;
    }

    /** Returns a text that identifies the race, and has no line numbers. */
    public String identity() {
        return identity;
    }
}
