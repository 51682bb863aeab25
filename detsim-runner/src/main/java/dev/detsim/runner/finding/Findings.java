package dev.detsim.runner.finding;

import static java.util.Objects.requireNonNull;

import dev.detsim.Race;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.SymptomRules;
import dev.detsim.runner.sweep.LostSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The store of findings. It keeps the worst occurrence of each bug, and every failing run. Verdicts, the console, the JSON report and the
 * entries for a baseline all come from it. It is thread-safe.
 */
public final class Findings {
    private static final int MOST_NOTICES = 100;
    /** Far more are kept, because those that the user ignores must not displace the others. */
    private static final int MOST_KEPT_NOTICES = 10_000;

    private final Map<List<Object>, Entry> entries = new LinkedHashMap<>();
    private final List<Occurrence> failingRuns = new ArrayList<>();
    private final Map<Check, List<Integer>> ranks = new EnumMap<>(Check.class);

    private static final class Entry {
        final List<Finding.Sighting> sightings = new ArrayList<>();
        final Finding.Level level;
        Bug bug;
        long runs;

        Entry(Bug bug, Finding.Level level) {
            this.bug = bug;
            this.level = level;
        }
    }

    private static List<Object> keyOf(Bug bug) {
        return List.of(bug.kind(), bug.identity());
    }

    /** Returns whether a bug is unknown, or worse than all of its occurrences so far. */
    public synchronized boolean isNews(Bug bug, Finding.Level level) {
        var known = entries.get(keyOf(bug));
        return known == null || (level == known.level ? bug.isWorseThan(known.bug) : level == Finding.Level.FAILURE);
    }

    /** Adds a bug without a run, if it {@link #isNews}, and returns whether it is. */
    public synchronized boolean claim(Bug bug, Finding.Level level) {
        if (!isNews(bug, level)) {
            return false;
        }
        var known = entries.get(keyOf(bug));
        if (known != null && known.level == level) {
            known.bug = bug;
        } else {
            entries.put(keyOf(bug), new Entry(bug, level));
        }
        return true;
    }

    private Entry entryOf(Bug bug, Finding.Level level) {
        var _ = claim(bug, level);
        return requireNonNull(entries.get(keyOf(bug)));
    }

    /** Adds a failing run. */
    public synchronized void add(Occurrence run) {
        failingRuns.add(run); // It comes first, so that the test fails even if its exception cannot be described.
        var identity = FailureIdentity.of(run.subject());
        run.failures().keySet().forEach(test -> identity.bugsOf(run, test).forEach(bug -> {
            var entry = entryOf(bug, Finding.Level.FAILURE);
            entry.runs++;
            entry.sightings.add(new Finding.Sighting(run, test));
        }));
    }

    /** Counts a passing run with a bug. Only the first run that shows it at its worst is asked for. */
    public synchronized void addNotice(Bug bug, Supplier<Occurrence> run) {
        if (entries.size() < MOST_KEPT_NOTICES || entries.containsKey(keyOf(bug))) {
            boolean isNews = claim(bug, Finding.Level.NOTICE);
            var entry = requireNonNull(entries.get(keyOf(bug)));
            entry.runs++;
            if (isNews) {
                entry.sightings.clear();
                entry.sightings.add(new Finding.Sighting(run.get(), ""));
            }
        }
    }

    /** Adds a data race as a notice. A run that it fails makes it a failure. */
    public synchronized void add(Race race) {
        var entry = entryOf(new Bug.DataRace(race), Finding.Level.NOTICE);
        entry.runs += entry.level == Finding.Level.NOTICE ? 1 : 0;
    }

    /** Notes the {@linkplain Occurrence#order orders} of the runs that a search has chosen to show, the worst first. That excuses no other run. */
    public synchronized void rank(Check check, List<Integer> orders) {
        ranks.put(check, orders);
    }

    /** Returns the position of a failing run among those; empty if it is none of them. */
    public synchronized OptionalInt rankOf(Occurrence run) {
        int rank = ranks.getOrDefault(run.check(), List.of()).indexOf(run.order());
        return rank < 0 ? OptionalInt.empty() : OptionalInt.of(rank);
    }

    /** Runs in a JVM that died come last, because little is known about them. */
    private Comparator<Occurrence> runOrder() {
        return Comparator.comparing((Occurrence run) -> LostSeed.is(run.run())).thenComparing(Occurrence::check)
                .thenComparingInt(run -> rankOf(run).orElse(Integer.MAX_VALUE)).thenComparingInt(Occurrence::order);
    }

    /** Returns the failing runs, in the order of their searches and {@linkplain #rankOf ranks}. */
    public synchronized List<Occurrence> failingRuns() {
        return failingRuns.stream().sorted(runOrder()).toList();
    }

    /** Returns the number of failing runs. */
    public synchronized int countFailingRuns() {
        return failingRuns.size();
    }

    private Stream<Finding> all(Predicate<Entry> isWanted) {
        return entries.values().stream().filter(isWanted)
                .map(entry -> new Finding(entry.bug, entry.level, inOrder(entry.sightings.stream()), entry.runs));
    }

    private List<Finding.Sighting> inOrder(Stream<Finding.Sighting> sightings) {
        return sightings.sorted(Comparator.comparing(Finding.Sighting::run, runOrder())).toList();
    }

    /** Returns the failures of a test, each with only its runs that have failed that test, in the order of their first runs. */
    public synchronized List<Finding> failuresOf(String test) {
        return entries.values().stream().filter(entry -> entry.level == Finding.Level.FAILURE).map(entry -> {
            var own = inOrder(entry.sightings.stream().filter(each -> each.test().equals(test)));
            return new Finding(entry.bug, entry.level, own, own.size());
        }).filter(finding -> finding.runs() > 0).sorted(Comparator.comparing(Finding::first, runOrder())).toList();
    }

    /** Returns the notices that count under some rules, in the order in which they were found. The cause of a failure is no notice. */
    public synchronized List<Finding> notices(SymptomRules rules) {
        var causes = failingRuns.stream().flatMap(run -> run.run().recording().symptoms().causes().stream())
                .map(Symptom::form).collect(Collectors.toSet());
        return all(entry -> entry.level == Finding.Level.NOTICE && !causes.contains(entry.bug.identity())
                && entry.bug.asNotice().filter(rules::counts).isPresent()).limit(MOST_NOTICES).toList();
    }

    /** Returns the data races of both levels, sorted by what they access. */
    public synchronized List<Finding> dataRaces() {
        return all(entry -> entry.bug instanceof Bug.DataRace)
                .sorted(Comparator.comparing(finding -> finding.bug().identity())).toList();
    }

    /** Returns the same without their runs. */
    public List<Race> races() {
        return dataRaces().stream().map(finding -> ((Bug.DataRace) finding.bug()).race()).toList();
    }
}
