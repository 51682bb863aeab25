package dev.detsim.runner.output;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.finding.GapNotice;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** The table that ends a hunt for flaky tests. */
public final class HuntTable {
    private static final String FORM = "  %-50s %10s  %-9s  %17s  %s";

    private HuntTable() {
    }

    /**
     * A test that failed.
     *
     * @param test   its name
     * @param seed   the first seed that failed it
     * @param kind   how it failed, in a word
     * @param failed how many seeds failed it
     * @param seeds  how many it ran under
     * @param plain  what it does on a plain JVM
     */
    public record Row(String test, long seed, String kind, long failed, long seeds, String plain) {
        /** Returns a copy whose name begins with that of a class. */
        public Row in(String type) {
            return new Row(type + "." + test, seed, kind, failed, seeds, plain);
        }
    }

    /**
     * The worlds of a class.
     *
     * @param count how many there were
     * @param alone whether all had one thread only, so that a few were enough
     */
    public record Worlds(long count, boolean alone) {
        /** These, and others of the same class. */
        public Worlds and(Worlds others) {
            return new Worlds(count + others.count, alone && others.alone);
        }

        @Override
        public String toString() {
            return Figures.count(count) + (alone ? " (single-threaded)" : "");
        }
    }

    /** The table, without a line break at its end. */
    public static String of(Map<String, Worlds> worlds, List<Row> rows) {
        var text = new StringJoiner("\n");
        text.add("detsim: flaky-test search finished: %s, %s failed".formatted(
                Figures.count(worlds.values().stream().mapToLong(Worlds::count).sum(), "run"),
                Figures.count(rows.size(), "test")));
        if (!rows.isEmpty()) {
            text.add(line("test", "first seed", "failure", "failing seeds", "without simulation"));
            rows.stream().map(HuntTable::line).forEach(text::add);
        }
        worlds.forEach((name, had) -> text.add("  runs of " + name + ": " + had));
        GapNotice.lines().forEach(text::add);
        return text.toString();
    }

    private static String line(Row row) {
        return line(row.test, row.seed, row.kind,
                Figures.count(row.failed) + " of " + Figures.count(row.seeds), row.plain);
    }

    private static String line(Object... columns) {
        return String.format(Locale.ROOT, FORM, columns);
    }
}
