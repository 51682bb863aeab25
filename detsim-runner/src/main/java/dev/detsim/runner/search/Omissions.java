package dev.detsim.runner.search;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.core.trace.Omission;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.common.Plain;
import dev.detsim.runner.run.Tally;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The lines in which a passing sweep or fault search names what its faults have left out. */
public final class Omissions {
    /** The number of subjects that a line names. */
    private static final int MOST_NAMED = 5;

    private Omissions() {
    }

    /** Returns the lines of a sweep. It names a node only if no seed had faults there. */
    static Stream<String> lines(Tally tally) {
        var counters = tally.counters().entrySet().stream()
                .filter(counter -> counter.getValue().total() > 0
                        && (!counter.getKey().startsWith(Omission.NODE.counter(""))
                                || counter.getValue().total() >= tally.seeds() - tally.aborted()))
                .map(Map.Entry::getKey).toList();
        var outage = Optional.ofNullable(tally.counters().get(CounterNames.LONGEST_OUTAGE))
                .map(millis -> "longest outage: %s. For longer ones, %s".formatted(
                        Figures.seconds(millis.most() * 1_000_000),
                        String.join(", or ", Omission.LONGER_OUTAGES.subjects(counters))));
        var coarse = Optional.ofNullable(tally.counters().get(Omission.MEMORY_POINTS.counter("")))
                .map(seeds -> "coarse seeds: %s, which rarely find races inside a node. With detsim.memory, all seeds search for those"
                        .formatted(Figures.count(seeds.total())));
        var down = mostDownIn(tally.counters().keySet(), name -> requireNonNull(tally.counters().get(name)).most());
        down.remove(1); // A single target is no cluster.
        return Stream
                .of(outage.stream(), TimeoutLines.longestDelay(tally).stream(), mostDown(down), coarse.stream(),
                        valueSizes(tally).stream(), lines(counters).stream())
                .flatMap(part -> part);
    }

    private static Optional<String> valueSizes(Tally tally) {
        var counts = new TreeMap<Long, Long>();
        tally.counters().forEach((name, spread) -> {
            if (name.startsWith(CounterNames.VALUE_SIZE)) {
                counts.put(Long.valueOf(name.substring(CounterNames.VALUE_SIZE.length())), spread.total());
            }
        });
        return counts.isEmpty() ? Optional.empty() : Optional.of(counts.entrySet().stream()
                .map(size -> Figures.count(size.getValue()) + " up to " + Figures.count(size.getKey()))
                .collect(Collectors.joining("; ", "values by size in bytes: ", "")));
    }

    /** Reads the largest number of nodes that were down at once from some counters, by the number of targets. */
    public static Map<Integer, Long> mostDownIn(Collection<String> counters, ToLongFunction<String> value) {
        var most = new TreeMap<Integer, Long>();
        counters.stream().filter(name -> name.startsWith(CounterNames.MOST_DOWN))
                .forEach(name -> most.put(Integer.valueOf(name.substring(CounterNames.MOST_DOWN.length())),
                        value.applyAsLong(name)));
        return most;
    }

    /** Returns the line for the largest number of targets in such a map. */
    public static Stream<String> mostDown(Map<Integer, Long> byTargets) {
        return byTargets.entrySet().stream().max(Map.Entry.comparingByKey()).stream()
                .map(most -> "most nodes down at once: %d of %d".formatted(most.getValue(), most.getKey()));
    }

    /** Returns the lines for the names of the counters that are not zero. */
    public static List<String> lines(Collection<String> counters) {
        return Stream.of(line("nodes without faults: ", Omission.NODE, counters),
                line("connections without network faults: ", Omission.CONNECTION, counters),
                line("no faults on the test's own calls: ", Omission.OWN_CALL, counters),
                line("no error replies, because the calls are not plain HTTP/1.1 or gRPC: ", Omission.NOT_HTTP,
                        counters),
                line("upgrades to HTTP/2 were declined within: ", Omission.UPGRADE, counters),
                line("no crashes aimed between stores to mapped files on: ", Omission.MAPPED_FILE, counters),
                line("throttled in some seeds, for repeated failed calls, restarts or messages: ", Omission.FULL_SPEED,
                        counters),
                line("disk profile: only ", Omission.DISK_PROFILE, counters)
                        .filter(_ -> counters.contains(CounterNames.DISK_WRITES))
                        .map(line -> line + ". Node.disk selects another"))
                .flatMap(Optional::stream).toList();
    }

    private static Optional<String> line(String start, Omission kind, Collection<String> counters) {
        List<String> all = kind.subjects(counters);
        return all.isEmpty() ? Optional.empty()
                : Optional.of(all.stream().limit(MOST_NAMED).map(Plain::line).collect(Collectors.joining(", ", start,
                        all.size() > MOST_NAMED ? " and " + (all.size() - MOST_NAMED) + " more" : "")));
    }
}
