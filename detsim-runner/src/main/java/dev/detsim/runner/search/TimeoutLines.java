package dev.detsim.runner.search;

import dev.detsim.core.plan.FaultEvent;
import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Durations;
import dev.detsim.runner.run.Tally;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines that compare steady delays with the program's timeouts. Times are in milliseconds. */
public final class TimeoutLines {
    /** A sweep names a timeout if one in so many seeds has seen it. A random wait can look like a timeout in a single seed. */
    private static final int SEEDS_PER_SIGHTING = 4;
    /** The number of timeouts that a sweep names. It keeps the longest, because the delays are least likely to have reached those. */
    private static final int MOST_NAMED = 8;

    private TimeoutLines() {
    }

    /** Returns the line of a passing sweep; empty if it could not inject a steady delay, or sent no packet. */
    static Optional<String> longestDelay(Tally tally) {
        var longest = tally.counters().get(CounterNames.LONGEST_DELAY);
        if (longest == null || !tally.counters().containsKey(CounterNames.PACKETS)) {
            return Optional.empty();
        }
        var timeouts = timeoutsIn(tally.counters().entrySet().stream()
                .filter(counter -> counter.getValue().total() * SEEDS_PER_SIGHTING >= tally.seeds())
                .map(Map.Entry::getKey).toList());
        int unnamed = Math.max(0, timeouts.size() - MOST_NAMED);
        return Optional.of("longest steady delay: " + (longest.most() == 0 ? "none" : text(longest.most()))
                + ". Timeouts of the program: " + (timeouts.isEmpty() ? "none seen"
                        : timeouts.stream().skip(unnamed).map(TimeoutLines::text)
                                .collect(Collectors.joining(", ", "",
                                        unnamed == 0 ? "" : " and " + unnamed + " shorter"))));
    }

    /** Returns the line that follows a steady delay in a minimal trigger, after a line break. It is empty for any other fault. */
    public static String note(FaultEvent fault, Collection<String> counters) {
        if (fault.steady().isEmpty()) {
            return "";
        }
        var timeouts = timeoutsIn(counters);
        var exceeded = timeouts.stream().filter(timeout -> timeout <= fault.strength()).max(Comparator.naturalOrder())
                .map(timeout -> "exceeds the program's timeout of " + text(timeout));
        var kept = timeouts.stream().filter(timeout -> timeout > fault.strength()).findFirst()
                .map(timeout -> "stays under " + (exceeded.isPresent() ? "that" : "the program's timeout") + " of "
                        + text(timeout));
        return timeouts.isEmpty() ? "\n    no timeout of the program was seen; it may compare a deadline with a clock"
                : Stream.concat(exceeded.stream(), kept.stream())
                        .collect(Collectors.joining(", and ", "\n    the delay ", ""));
    }

    private static List<Long> timeoutsIn(Collection<String> counters) {
        return counters.stream().filter(name -> name.startsWith(CounterNames.TIMEOUT))
                .map(name -> Long.valueOf(name.substring(CounterNames.TIMEOUT.length()))).sorted().toList();
    }

    private static String text(long millis) {
        return Durations.text(TimeUnit.MILLISECONDS.toNanos(millis));
    }
}
