package dev.detsim.runner.session;

import dev.detsim.Race;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.race.RaceRules;
import dev.detsim.core.race.Races;
import dev.detsim.runner.jvm.Conditions;
import dev.detsim.runner.jvm.ProcessDied;
import dev.detsim.runner.jvm.SeedProcesses;
import dev.detsim.runner.report.RaceNotice;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.TestOutcome;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.opentest4j.AssertionFailedError;

/**
 * The search for data races after a sweep that found nothing wrong: the first seeds are run again in a JVM whose classes tell what orders
 * threads. No other run is slower for it, or takes another course.
 */
final class RaceSearch {
    /** Nearly all races show in the first run, whatever happens in it: a second is worth its time only where many are made anyway. */
    private static final int SEEDS = 2;
    private static final int MANY = 20;
    /** Processor time of a seed, in nanoseconds, from which on a better compiler pays even for one. */
    private static final long LONG = 30_000_000_000L;
    private static final String NOT_DONE = "detsim: %s: data race detection did not run: %s";
    private final Trial trial;
    private final RaceRules rules;
    private final Conditions conditions;
    private Collection<Race> found = List.of();

    /** {@code nanos}: the processor time that a seed of the sweep has taken. */
    RaceSearch(Trial trial, long nanos) {
        this.trial = trial;
        this.rules = trial.races();
        conditions = trial.withPlanOptions(nanos < LONG ? Conditions.SEES_RACES_SOON : Conditions.SEES_RACES);
    }

    /** Searches for races and prints them. If races are to fail the test, it also fails when the search could not run. */
    TestOutcome run(SeedProcesses jvms) {
        if (rules.mode() == RaceRules.Mode.OFF || rules.mode() == RaceRules.Mode.STALE
                || rules.mode() == RaceRules.Mode.NOTICE && isReplay()) {
            return new TestOutcome.Passed();
        }
        var search = search(jvms);
        found = search.races().values();
        var notice = RaceNotice.of(trial.subject().spoken(), found)
                .map(races -> races + search.effect().map("\n"::concat).orElse(""));
        if (rules.mode() == RaceRules.Mode.FAIL) {
            return notice.or(search::obstacle).map(AssertionFailedError::new).<TestOutcome>map(TestOutcome.Failed::new)
                    .orElse(new TestOutcome.Passed());
        }
        Stream.of(search.obstacle(), notice).flatMap(Optional::stream).forEach(trial::print);
        return new TestOutcome.Passed();
    }

    /** What it has found so far. */
    Collection<Race> found() {
        return found;
    }

    /** Who runs one seed again waits for that one. */
    private boolean isReplay() {
        return trial.plan().seeds().count() == 1;
    }

    /**
     * What was seen.
     *
     * @param races    each once, with the first seed that shows it
     * @param obstacle what has kept some of the seeds from being looked at; empty if nothing has
     * @param effect   whether stale reads can fail the test; empty if that was not tried
     */
    private record Search(SortedMap<String, Race> races, Optional<String> obstacle, Optional<String> effect) {
        Search(SortedMap<String, Race> races, Optional<String> obstacle) {
            this(races, obstacle, Optional.empty());
        }
    }

    private Search search(SeedProcesses jvms) {
        var races = new TreeMap<String, Race>();
        var notForkable = trial.subject().whyNotForkable();
        if (notForkable.isPresent()) {
            return new Search(races, notForkable.map(reason -> NOT_DONE.formatted(trial.subject().spoken(), reason)));
        }
        var seeds = trial.plan().seeds().count() < MANY ? 1 : SEEDS;
        try (var jvm = jvms.start(trial.subject().type(), conditions)) {
            for (int i = 0; i < seeds; i++) {
                jvm.run(trial.subject(), options(trial.plan().seeds().at(i))).races()
                        .forEach(race -> races.putIfAbsent(Races.key(race), race));
            }
            return new Search(races, Optional.empty(),
                    races.isEmpty() || isReplay() ? Optional.empty()
                            : Optional.of(new StaleReadSearch(trial, jvm).run()));
        } catch (ProcessDied | RuntimeException noJvm) {
            return new Search(races, Optional.of(NOT_DONE.formatted(trial.subject().spoken(), noJvm.getMessage())));
        }
    }

    private RunOptions options(long seed) {
        return trial.plan().options(seed).shown(Printing.NOTHING).racing(rules);
    }
}
