package dev.detsim.runner.search;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.finding.GapNotice;
import dev.detsim.runner.finding.OverflowNotice;
import dev.detsim.runner.run.Spread;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The warnings after a sweep. Each names something that the sweep did not test, or that was not simulated. */
final class SweepWarnings {
    private SweepWarnings() {
    }

    /** Returns one line for each warning. They are printed whether or not the counter table is. */
    static Stream<String> lines(Tally tally) {
        return Stream.concat(ofSweep(tally), GapNotice.lines().stream());
    }

    /** Returns the same without those about the whole JVM. */
    static Stream<String> ofSweep(Tally tally) {
        var impossible = suffixes(tally, CounterNames.IMPOSSIBLE_FAULTS, _ -> true).stream()
                .map("these faults can never be injected into "::concat);
        var others = Stream.of(IneffectiveFaults.forgiven(tally), neverFired(tally),
                NeverHeld.line(tally), ThrowingOperations.warning(tally),
                escapes(tally), outsideWakeups(tally)).flatMap(Optional::stream);
        var overflows = suffixes(tally, CounterNames.STACK_OVERFLOW, _ -> true).stream()
                .map(OverflowNotice::fact);
        return Stream.of(Stream.concat(impossible, others).map(Plain.WARNING::concat), ofRuns(tally),
                overflows.map(Plain.WARNING::concat)).flatMap(lines -> lines);
    }

    /** Returns the warnings that the runs have given themselves, including those of a fault search. Even a single seed prints them. */
    static Stream<String> ofRuns(Tally tally) {
        return Stream.concat(everCounted(tally, CounterNames.CONTAINER_NOTICE).map(Plain.WARNING::concat),
                GapNotice.lines(everCounted(tally, CounterNames.WARNING).toList()).stream());
    }

    private static Stream<String> everCounted(Tally tally, String prefix) {
        return tally.everCounted().stream().filter(name -> name.startsWith(prefix)).sorted()
                .map(name -> name.substring(prefix.length()));
    }

    private static Optional<String> neverFired(Tally tally) {
        return listed("Detsim.buggify() never returned true at ", ", ",
                suffixes(tally, CounterNames.BUGGIFY, spread -> spread.total() == 0));
    }

    private static Optional<String> escapes(Tally tally) {
        return listed("some calls ran outside the simulation: ", "; ",
                suffixes(tally, CounterNames.ESCAPES, spread -> spread.total() > 0).stream()
                        .map(reason -> "[" + Plain.line(reason) + "]").toList());
    }

    private static Optional<String> outsideWakeups(Tally tally) {
        return Optional.ofNullable(tally.counters().get(CounterNames.OUTSIDE_WAKEUPS))
                .map(wakeups -> "real threads woke simulated threads %s"
                        .formatted(Figures.count(wakeups.total(), "time")));
    }

    private static Optional<String> listed(String start, String separator, List<String> items) {
        return items.isEmpty() ? Optional.empty() : Optional.of(start + String.join(separator, items));
    }

    private static List<String> suffixes(Tally tally, String prefix, Predicate<Spread> wanted) {
        return tally.counters().entrySet().stream()
                .filter(counter -> counter.getKey().startsWith(prefix) && wanted.test(counter.getValue()))
                .map(counter -> counter.getKey().substring(prefix.length())).toList();
    }
}
