package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.trace.RunStatus;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.opentest4j.TestAbortedException;

/** The sums over the seeds of a sweep. Its size does not grow with the number of seeds. */
public final class Tally {
    private final SortedMap<String, Spread> counters = new TreeMap<>();
    private final Map<String, RunResult> tests = new LinkedHashMap<>();
    private final Set<String> countedElsewhere = new HashSet<>();
    private boolean isWhole;
    private final Set<Integer> reachedSites = new HashSet<>();
    private final Set<Integer> delayedSites = new HashSet<>();
    private final SortedMap<String, Outcomes> strategies = new TreeMap<>();
    private long seeds;
    private long aborted;
    private long known;
    private long reused;
    private long steps;
    private long nanos;

    /** A number of seeds, and how many of them failed. */
    public record Outcomes(long seeds, long failed) {
        private Outcomes plus(Outcomes other) {
            return new Outcomes(seeds + other.seeds, failed + other.failed);
        }
    }

    void add(RunResult result) {
        result.counters().forEach(this::count);
        var brief = Sweep.withoutEvents(result);
        result.tests().keySet().forEach(test -> tests.merge(test, brief.of(test), Tally::moreTelling));
        reachedSites.addAll(result.recording().sites().reached());
        delayedSites.addAll(result.recording().sites().delayed());
        strategies.merge(result.recording().sites().strategy(), new Outcomes(1, hasFailed(result) ? 1 : 0),
                Outcomes::plus);
        seeds++;
        if (isAborted(result)) {
            aborted++;
        }
        if (result.status() == RunStatus.REUSED) {
            reused++;
        }
        steps += result.steps();
        nanos += result.nanos();
        counters.values().forEach(spread -> spread.add(0, seeds - spread.size()));
    }

    /** A counter that appears late was 0 for the seeds before. */
    private void count(String name, long value) {
        var spread = counters.computeIfAbsent(name, _ -> new Spread());
        spread.add(0, seeds - spread.size());
        spread.add(value, 1);
    }

    /** A failure says more than a pass, and that more than a failed assumption; of two that say the same, the first counts. */
    private static RunResult moreTelling(RunResult first, RunResult next) {
        return hasFailed(first) || isAborted(next) || first.passed() && next.passed() ? first : next;
    }

    /** Whether a run ended in a failed assumption. */
    public static boolean isAborted(RunResult result) {
        return result.failure().filter(TestAbortedException.class::isInstance).isPresent();
    }

    /** Whether a run failed, and not for an assumption. */
    public static boolean hasFailed(RunResult result) {
        return !result.passed() && !isAborted(result);
    }

    /** Whether a test of the subject has not failed yet. */
    boolean isAnyGood() {
        return tests.values().stream().anyMatch(run -> !hasFailed(run));
    }

    /** How many seeds ended. */
    public long seeds() {
        return seeds;
    }

    /** Returns how many of them have kept the result of an earlier build. */
    public long reused() {
        return reused;
    }

    /** How many of them ended in a failed assumption, or in a known failure. */
    public long aborted() {
        return aborted;
    }

    /** Notes that some of the aborted seeds have ended in a known failure. */
    public void addKnown(long count) {
        known += count;
    }

    /** Returns the number of those seeds. */
    public long known() {
        return known;
    }

    /** Adds a counter with 0 for all seeds, unless a seed has used it. */
    public void expect(String counter) {
        var spread = counters.computeIfAbsent(counter, _ -> new Spread());
        spread.add(0, seeds - spread.size());
    }

    /** Steps of all seeds. */
    public long steps() {
        return steps;
    }

    /** Virtual time of all seeds, in nanoseconds. */
    public long nanos() {
        return nanos;
    }

    /** Returns the number of scheduling points in the code that the seeds with delays by site have reached. */
    public int reachedSites() {
        return reachedSites.size();
    }

    /** Returns the number of those at which a thread was ever delayed. */
    public int delayedSites() {
        return delayedSites.size();
    }

    /** Returns the outcomes of each search strategy, by its name. The empty name stands for seeds whose strategy is unknown. */
    public SortedMap<String, Outcomes> strategies() {
        return Collections.unmodifiableSortedMap(strategies);
    }

    /** The counters, by name. */
    public SortedMap<String, Spread> counters() {
        return counters;
    }

    /** If the subject consists of several tests, the run that counts for each, as the test saw it: the first that failed it. */
    public Map<String, RunResult> tests() {
        return Collections.unmodifiableMap(tests);
    }

    /** Notes that it has all the seeds that its test declares, so that what none of them has done is never tested. */
    public void markWhole() {
        isWhole = true;
    }

    /** Returns whether {@link #markWhole} was called. */
    public boolean isWhole() {
        return isWhole;
    }

    /** Notes the counters that were positive in other runs of the same test, such as those of a search. */
    public void addCountedElsewhere(Set<String> names) {
        countedElsewhere.addAll(names);
    }

    /** Returns the names of the counters that were positive in a seed, or in another run of the same test. */
    public Set<String> everCounted() {
        var names = new HashSet<>(countedElsewhere);
        counters.entrySet().stream().filter(counter -> counter.getValue().total() > 0)
                .forEach(counter -> names.add(counter.getKey()));
        return names;
    }
}
