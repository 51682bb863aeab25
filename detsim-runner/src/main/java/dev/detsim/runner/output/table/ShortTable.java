package dev.detsim.runner.output.table;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import dev.detsim.runner.output.table.ClosingTable.Line;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The closing table on the console: one line for each finding, counts of what was left out, and the command that would check more. */
record ShortTable(ClosingTable table) {
    /** Maximum number of lines, apart from the entries for a baseline. That leaves room for two warnings of a build plugin. */
    private static final int SCREEN = 23;
    /** A section that is no finding becomes a count if it has more rows. */
    private static final int MOST_ROWS = 2;
    private static final int LONGEST_TEXT = 160;

    /** Returns the lines, given the file with the whole table. */
    List<String> lines(Path file) {
        var rest = new ArrayList<String>();
        rest.addAll(listedOrCounted(ClosingTable.INCOMPLETE, table.incomplete(), this::countIncomplete));
        rest.addAll(listedOrCounted(table.seedsHeading(), table.seeds(), this::countSeeds));
        rest.addAll(listedOrCounted(ClosingTable.UNSIMULATED, table.linesOf(Section.UNSIMULATED),
                this::countUnsimulated));
        rest.addAll(listedOrCounted(ClosingTable.KNOWN, table.linesOf(Section.KNOWN),
                () -> String.format(Locale.ROOT, "%,d", table.in(Section.KNOWN).size())));
        table.in(Section.NEXT).stream().findFirst().ifPresent(next -> rest.add("To check more: " + next.text()));
        rest.add("Whole table: " + file);
        var lines = new ArrayList<>(List.of(table.headline()));
        lines.addAll(findings(SCREEN - 1 - rest.size()));
        lines.addAll(rest);
        lines.addAll(table.baselineAdvice());
        return lines;
    }

    /** Each kind of finding keeps at least one line, and the more harmful kinds get the rest. */
    private List<String> findings(int room) {
        var kinds = Stream.of(Map.entry(ClosingTable.FAILURES, FailureRows.brief(table.in(Section.FAILED))),
                Map.entry(ClosingTable.RACES, table.linesOf(Section.RACE)),
                Map.entry(ClosingTable.NOTICES, table.linesOf(Section.NOTICE)))
                .filter(kind -> !kind.getValue().isEmpty()).toList();
        var lines = new ArrayList<String>();
        for (int index = 0; index < kinds.size(); index++) {
            var all = kinds.get(index).getValue();
            int most = room - lines.size() - 1 - 2 * (kinds.size() - 1 - index);
            int shown = all.size() <= most ? all.size() : most - 1;
            var own = new ArrayList<>(all.subList(0, shown));
            if (shown < all.size()) {
                own.add(new Line(String.format(Locale.ROOT, shown == 0 ? "%,d in the whole table" : "and %,d more",
                        all.size() - shown), ""));
            }
            lines.addAll(section(kinds.get(index).getKey(), own));
        }
        return lines;
    }

    private static List<String> listedOrCounted(String heading, List<Line> rows, Supplier<String> count) {
        return rows.size() <= MOST_ROWS ? section(heading, rows) : List.of(heading + " " + count.get());
    }

    private static List<String> section(String heading, List<Line> rows) {
        return ClosingTable.aligned(heading,
                rows.stream().map(row -> new Line(shortened(row.name()), shortened(row.text()))).toList());
    }

    private static String shortened(String text) {
        String line = text.lines().findFirst().orElse("");
        return line.length() <= LONGEST_TEXT ? line : line.substring(0, LONGEST_TEXT) + " …";
    }

    private String countIncomplete() {
        return Stream.concat(table.in(Section.INCOMPLETE).stream(), table.in(Section.OUT_OF_TIME).stream())
                .collect(Collectors.groupingBy(SummaryRow::rank, TreeMap::new, Collectors.toList())).values().stream()
                .map(ShortTable::countOfCheck).collect(Collectors.joining("; "));
    }

    /** The text of a row starts with its check and its status. The reason follows if all rows have the same. */
    private static String countOfCheck(List<SummaryRow> rows) {
        var texts =
                rows.stream().map(row -> row.text().replaceFirst("(?s) after \\d.*|\\. .*", "")).distinct().toList();
        return String.format(Locale.ROOT, "%s (%,d)", texts.size() == 1 ? shortened(texts.get(0)) : rows.get(0).rank(),
                rows.size());
    }

    private String countSeeds() {
        var stopped =
                table.in(Section.SOME_SEEDS).stream().filter(row -> row.rank().equals(SummaryRow.STOPPED)).toList();
        if (!table.in(Section.UNFINISHED).isEmpty()) {
            return String.format(Locale.ROOT, "%,d sweeps have not had all of their seeds", stopped.size());
        }
        return String.format(Locale.ROOT, "%,d of %,d sweeps stopped early", stopped.size(),
                table.in(Section.SOME_SEEDS).size() + table.in(Section.ALL_SEEDS).size())
                + (stopped.isEmpty() ? "" : String.format(Locale.ROOT, ", %,d of them after one seed",
                        stopped.stream().filter(row -> row.tests() == 1).count()));
    }

    private String countUnsimulated() {
        var byReason = table.in(Section.UNSIMULATED).stream().collect(
                Collectors.groupingBy(SummaryRow::text, TreeMap::new, Collectors.summingLong(SummaryRow::tests)));
        var most = Collections.max(byReason.entrySet(), Map.Entry.comparingByValue());
        return String.format(Locale.ROOT, "%,d tests; the reason for %s: %s", table.count(Section.UNSIMULATED),
                byReason.size() == 1 ? "all" : String.format(Locale.ROOT, "%,d", most.getValue()),
                shortened(most.getKey()));
    }
}
