package dev.detsim.runner.finding;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.core.race.Races;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import java.util.Collection;
import java.util.Optional;
import java.util.StringJoiner;

/** The lines that tell of data races: who accessed what, where, and what to do about it. */
public final class RaceNotice {
    private static final int MOST = 10;
    /** Maximum number of races in the console report of a failure. */
    private static final int MOST_IN_REPORT = 2;
    private static final String RACE = "  %s (seed %d):%n    %s%n    %s";
    private static final String REMEDY =
            """
                      Use a lock, a volatile field or a thread-safe class. To ignore a harmless race: \
                    -Ddetsim.races=notice,-%s""";

    private RaceNotice() {
    }

    /** Those of a test, if there are any, without a line break at the end. */
    public static Optional<String> of(String test, Collection<Race> races) {
        return text("detsim: " + test + ": " + Figures.count(races.size(), "data race"), races, MOST);
    }

    /** Returns the lines about a seed that fails with stale reads, and passes without them. */
    public static String harmful(RunResult run, String command) {
        return Plain.text(
                "  warning: a data race can fail this test. Seed %d fails only with stale reads: %s\n  reproduce: %s"
                        .formatted(run.seed(), Failure.headline(run), command));
    }

    /** Returns the line about seeds of which stale reads failed none. */
    public static String notShownHarmful(int tried) {
        return "  Stale reads caused no failure in %s. To try more, set detsim.races=stale and detsim.seeds"
                .formatted(Figures.count(tried, "seed"));
    }

    /** Returns the line about a test whose seeds are too long for a search with stale reads. */
    public static String staleReadsNotTried() {
        return "  To see whether stale reads can fail this test, set detsim.races=stale";
    }

    /** Returns the line about a seed that had no result in the search for a failure with stale reads. */
    public static String undecided(long seed, String reason) {
        return "  The search with stale reads stopped at seed %d: %s".formatted(seed, reason);
    }

    /** Returns the short section of a failure report; empty if there are no races. */
    public static Optional<String> section(Collection<Race> races) {
        return text("Data races", races, MOST_IN_REPORT);
    }

    private static Optional<String> text(String label, Collection<Race> races, int limit) {
        if (races.isEmpty()) {
            return Optional.empty();
        }
        var text = new StringJoiner("\n");
        text.add(label + ": two threads access the same memory without a happens-before relationship");
        races.stream().limit(limit).map(RaceNotice::lines).forEach(text::add);
        if (races.size() > limit) {
            text.add("  and " + Figures.count(races.size() - limit, "more data race"));
        }
        return Optional.of(text.add(REMEDY.formatted(name(races.iterator().next()))).toString());
    }

    private static String lines(Race race) {
        return RACE.formatted(race.memory(), race.seed(), Plain.name(race.first().toString()),
                Plain.name(race.second().toString()));
    }

    /** A field has a name; what the JDK made is known by the method that uses it. */
    private static String name(Race race) {
        var place = race.second().place();
        return Races.isOfField(race) ? race.memory() : place.substring(0, place.indexOf('('));
    }
}
