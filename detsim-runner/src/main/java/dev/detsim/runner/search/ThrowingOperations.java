package dev.detsim.runner.search;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds the operations of an {@code ObjectWorkload} that have thrown in every call of a sweep. An operation that can never return fails its
 * seed, so these need a state that the seeds have not reached. A sweep of only a few of the test's seeds may miss that state by chance, and only gets a warning.
 */
final class ThrowingOperations {
    /** Minimum number of seeds, and of calls of the operation, that fails a sweep. */
    private static final int LEAST = IneffectiveFaults.LEAST;

    private ThrowingOperations() {
    }

    /** Returns the message that fails the sweep, if there is one. */
    static Optional<String> message(Tally tally) {
        var names = failing(tally);
        return names.isEmpty() ? Optional.empty()
                : Optional
                        .of("""
                                nothing checked: every call of the operations %s threw an exception in %s. Expected each operation to return at \
                                least once. Prepare the object and its model, or raise Workload.operations, so that \
                                the calls reach the state that they need."""
                                .formatted(names, Figures.count(tally.seeds(), "seed")));
    }

    /** Returns the operations for which the sweep fails. */
    static List<String> failing(Tally tally) {
        return calls(tally).entrySet().stream()
                .filter(operation -> (tally.isWhole() || tally.seeds() >= LEAST) && operation.getValue() >= LEAST)
                .map(Map.Entry::getKey).toList();
    }

    /** Returns whether some operation has only thrown so far. */
    static boolean hasSuspect(Tally tally) {
        return !calls(tally).isEmpty();
    }

    /** Returns the warning about the operations that have too few calls for a failure. */
    static Optional<String> warning(Tally tally) {
        var names = calls(tally);
        failing(tally).forEach(names::remove);
        return names.isEmpty() ? Optional.empty()
                : Optional.of("every call of these operations threw an exception, so run more seeds to test them: "
                        + names.keySet());
    }

    /** Returns the number of calls of each operation that has never returned. */
    private static Map<String, Long> calls(Tally tally) {
        var calls = new TreeMap<String, Long>();
        tally.counters().forEach((counter, spread) -> {
            if (counter.startsWith(CounterNames.WORKLOAD_THROWS)) {
                calls.merge(counter.substring(CounterNames.WORKLOAD_THROWS.length()).replaceFirst(" \\S*$", ""),
                        spread.total(), Long::sum);
            }
        });
        if (!calls.isEmpty()) {
            var counted = tally.everCounted();
            calls.keySet().removeIf(name -> counted.contains(CounterNames.WORKLOAD_RETURNS + name));
        }
        return calls;
    }
}
