package dev.detsim.runner.search.exhaustive;

import dev.detsim.core.trace.HandlingSurvey;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A call stack of the main code, with the tests that reach it. It is thread-safe. */
final class CallStack {
    /** Maximum number of tests that try one stack. */
    private static final int MOST_TESTS = 8;
    /** Number of tests that may prove unable to reach it alone before their whole class is tried. */
    private static final int MOST_MISSES = 3;

    final HandlingSurvey.Site site;
    /** The tests that have reached it in the runs of their classes, with their costs there. */
    private final Map<Driver, Long> candidates = new LinkedHashMap<>();
    private final List<Driver> classes = new ArrayList<>();
    private final List<Driver> drivers = new ArrayList<>();
    private int misses;
    private long cheapest = Long.MAX_VALUE;

    CallStack(HandlingSurvey.Site site) {
        this.site = site;
    }

    /** Returns the call and its line in the main code. */
    String place() {
        return site.call().word() + " at " + site.place().getClassName() + "." + site.place().getMethodName() + ":"
                + site.place().getLineNumber();
    }

    synchronized void add(Driver test, long cost) {
        candidates.putIfAbsent(test, cost);
        cheapest = Math.min(cheapest, cost);
    }

    /** Adds a class that reaches it, for the case that none of its tests does so alone. */
    synchronized void addClass(Driver whole) {
        classes.add(whole);
    }

    /** Returns the steps and calls of its cheapest test, as far as it is known. */
    synchronized long cost() {
        return cheapest;
    }

    /** Returns whether it has proved to need the schedule of a seed, which no case has. */
    synchronized boolean isOnlyInSeed() {
        return drivers.isEmpty() && !classes.isEmpty() && classes.stream()
                .allMatch(whole -> whole.hasRun() && whole.isUsable() && whole.site(site.id()).isEmpty());
    }

    /** Returns whether there may be a test with this rank. */
    synchronized boolean mayHave(int rank) {
        return rank < MOST_TESTS && rank < drivers.size() + candidates.size();
    }

    /**
     * Returns the test with a rank, of which all lower ones have been asked for. The first is the cheapest. The others are spread over the
     * cheaper half, because neighbors tend to check the same.
     */
    synchronized Optional<Driver> driver(int rank) {
        while (drivers.size() <= rank && !candidates.isEmpty() && misses < MOST_MISSES) {
            var sorted =
                    candidates.entrySet().stream().sorted(Map.Entry.comparingByValue()).map(Map.Entry::getKey).toList();
            Driver next = sorted.get(rank * sorted.size() / (2 * MOST_TESTS));
            candidates.remove(next);
            if (next.site(site.id()).isPresent()) {
                drivers.add(next);
            } else {
                misses++;
            }
        }
        if (drivers.isEmpty()) {
            classes.stream().filter(whole -> whole.site(site.id()).isPresent()).findFirst().ifPresent(drivers::add);
        }
        return drivers.stream().skip(rank).findFirst();
    }
}
