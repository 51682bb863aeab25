package dev.detsim.runner.search;

import dev.detsim.core.trace.CounterNames;
import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.Spread;
import dev.detsim.runner.run.Tally;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/** The tables of counters and search strategies that {@code detsim.counters} prints after a sweep. */
final class CounterTable {
    private static final Map<String, String> LABELS = Map.of(CounterNames.PACKETS, "packets sent",
            CounterNames.CONNECTIONS, "connections opened", CounterNames.DISK_BYTES, "disk bytes written",
            CounterNames.DISK_REREADS, "disk reads after a restart", CounterNames.OUTSIDE_WAKEUPS,
            "wakeups by real threads");
    /** Formats for the rest of a name. No prefix is the start of another, so their order does not matter. */
    private static final Map<String, String> PREFIXED_LABELS = Map.of(CounterNames.INJECTED, "fault %s: injected",
            CounterNames.EARLY, "fault %s: by operation", CounterNames.EFFECTIVE, "fault %s: effects",
            CounterNames.LEAKED_THREAD, "leaked thread %s");

    private CounterTable() {
    }

    /** Returns the header and one row for each counter, sorted by label; nothing if the sweep has no counters. */
    static Stream<String> lines(Tally tally) {
        var rows = tally.counters().entrySet().stream()
                .filter(counter -> !counter.getKey().startsWith(CounterNames.IMPOSSIBLE_FAULTS))
                .filter(counter -> !counter.getKey().startsWith(CounterNames.CONTAINER_NOTICE))
                .filter(counter -> !counter.getKey().startsWith(CounterNames.LEFT_OUT))
                .filter(counter -> !counter.getKey().startsWith(CounterNames.TIMEOUT))
                .filter(counter -> !counter.getKey().startsWith(CounterNames.WARNING))
                .filter(counter -> !counter.getKey().startsWith(CounterNames.COMPILER_WARNING))
                .map(counter -> Map.entry(label(counter.getKey()), counter.getValue()))
                .sorted(Comparator.comparing(Map.Entry::getKey)).toList();
        return rows.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(line("counter", "min per seed", "median", "max", "total")),
                        rows.stream().map(row -> row(row.getKey(), row.getValue())));
    }

    /** Returns the header and one row for each search strategy; nothing if no seed has a known strategy. */
    static Stream<String> strategies(Tally tally) {
        var rows = tally.strategies().entrySet().stream().filter(row -> !row.getKey().isEmpty())
                .map(row -> line(row.getKey(), Figures.count(row.getValue().seeds()),
                        Figures.count(row.getValue().failed()), "", "").stripTrailing())
                .toList();
        return rows.isEmpty() ? Stream.empty()
                : Stream.concat(Stream.of(line("strategy", "seeds", "failed", "", "").stripTrailing()), rows.stream());
    }

    private static String label(String counter) {
        return PREFIXED_LABELS.entrySet().stream().filter(label -> counter.startsWith(label.getKey())).findFirst()
                .map(label -> label.getValue().formatted(counter.substring(label.getKey().length())))
                .orElseGet(() -> LABELS.getOrDefault(counter, counter));
    }

    private static String row(String label, Spread spread) {
        return line(label, Figures.count(spread.least()), Figures.count(spread.median()), Figures.count(spread.most()),
                Figures.count(spread.total()));
    }

    private static String line(String... cells) {
        return "  %-32s %15s %15s %15s %18s".formatted((Object[]) cells);
    }
}
