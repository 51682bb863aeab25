package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.core.random.Draws;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Outline;
import dev.detsim.runner.jvm.daemon.KnownSeeds;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Observes how the runs of a test differ from each other. This decides the test's share of a time budget, but never ends a sweep that has
 * time left: runs that look alike can still differ in their dates, hash orders and delays.
 */
public final class Variety {
    /** A run with more events always counts as a new interleaving. */
    private static final int MOST_EVENTS = KnownSeeds.KEPT_EVENTS;
    /** Maximum number of interleavings that are remembered. */
    private static final int MOST_REMEMBERED = 10_000;
    /** A test repeats itself if fewer than one of so many seeds has had a new interleaving. */
    private static final int RARITY = 100;

    private final Set<Long> interleavings = new HashSet<>();
    private Map<String, Long> firstCounters = Map.of();
    private long seeds;
    private long newSeeds;
    private boolean hasInputs;

    /** What the seeds of a test still reach. */
    public enum Level {
        /** Nothing visible. */
        ALIKE(1, "its runs have one thread and look alike"),
        /** Other random values, generated arguments or counters, in one thread. */
        INPUTS(10, "its runs have one thread and differ in their inputs"),
        /** Nearly only interleavings and faults that earlier seeds have had. */
        REPEATS(10, "its runs mostly repeat earlier interleavings"),
        /** New interleavings or faults. */
        INTERLEAVINGS(100, "its runs still reach new interleavings or faults");

        private final int weight;
        private final String text;

        Level(int weight, String text) {
            this.weight = weight;
            this.text = text;
        }

        /** Returns the relative size of such a test's share of the time. */
        public int weight() {
            return weight;
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** Adds the next seed. */
    public void add(RunResult run) {
        if (seeds++ == 0) {
            firstCounters = run.counters();
        }
        var outline = run.recording().folds().outline();
        if (!outline.isComplete() || events(outline).anyMatch(event -> event.thread() != 0)) {
            newSeeds += isNew(run, outline) ? 1 : 0;
        } else if (!hasInputs) {
            hasInputs = run.recording().input().isPresent() || !run.counters().equals(firstCounters)
                    || events(outline).anyMatch(event -> event.kind() == Kind.DRAW);
        }
    }

    private boolean isNew(RunResult run, Outline outline) {
        if (!outline.isComplete() || outline.size() > MOST_EVENTS || interleavings.size() == MOST_REMEMBERED) {
            return true;
        }
        // The counters include the injected faults and their effects.
        return interleavings.add(events(outline).mapToLong(event -> event.thread() + event.kind().name().hashCode())
                .reduce(run.counters().hashCode(), (hash, event) -> Draws.mix(hash + event)));
    }

    private static Stream<Outline.Event> events(Outline outline) {
        return LongStream.rangeClosed(1, outline.size()).mapToObj(index -> outline.event(index).orElseThrow());
    }

    /** Returns whether a second thread has run, or a run was not recorded closely enough to rule that out. */
    public boolean isConcurrent() {
        return newSeeds > 0;
    }

    /** Returns what the runs have shown, after a semicolon; empty if they are too few to be compared. */
    public String remark() {
        return seeds < 2 || (level() == Level.INTERLEAVINGS && newSeeds < 2) ? "" : "; " + level();
    }

    /** Returns the level so far; the highest one before the first seed. */
    public Level level() {
        if (seeds > 0 && !isConcurrent()) {
            return hasInputs ? Level.INPUTS : Level.ALIKE;
        }
        return newSeeds * RARITY >= seeds ? Level.INTERLEAVINGS : Level.REPEATS;
    }
}
