package dev.detsim.runner.output.table;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.table.ClosingTable.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lays out the failures in the closing table: one row for each cause, with its tests below it if there are several. */
final class FailureRows {
    private FailureRows() {
    }

    /** Returns the lines for failures that are sorted by rank. A cause takes the place and the diagnosis of its first failure. */
    static List<Line> of(List<SummaryRow> failures) {
        return byCause(failures).flatMap(rows -> ofCause(rows).stream()).toList();
    }

    /** Returns one line for each cause. It names the test that has the report. */
    static List<Line> brief(List<SummaryRow> failures) {
        return byCause(failures).map(rows -> {
            var shown = rows.stream().filter(row -> rows.size() == 1 || hasReport(row)).findFirst().orElse(rows.get(0));
            return new Line(shown.name(), shown.text() + (rows.size() == 1 ? ""
                    : String.format(Locale.ROOT, "; one cause in %,d tests", rows.size())));
        }).toList();
    }

    private static Stream<List<SummaryRow>> byCause(List<SummaryRow> failures) {
        return failures.stream()
                .collect(Collectors.groupingBy(FailureRows::causeOf, LinkedHashMap::new, Collectors.toList())).values()
                .stream();
    }

    /** A failure without a group gets a key that equals no other. */
    private static Object causeOf(SummaryRow row) {
        return row.group().<Object>map(group -> group.cause().key()).orElseGet(Object::new);
    }

    private static List<Line> ofCause(List<SummaryRow> rows) {
        var first = rows.get(0);
        if (rows.size() == 1) {
            return List.of(new Line(first.name(), first.text()));
        }
        String cause = first.group().orElseThrow().cause().text();
        var lines =
                new ArrayList<>(List.of(new Line(String.format(Locale.ROOT, "%,d tests with one cause", rows.size()),
                        first.diagnosis())));
        if (!cause.isEmpty()) {
            lines.add(new Line("", "cause: " + cause));
        }
        rows.stream()
                .sorted(Comparator.comparing((SummaryRow row) -> !hasReport(row)).thenComparing(SummaryRow::subject))
                .forEach(row -> lines.add(new Line("  " + row.name(),
                        (row.rank().charAt(0) == first.rank().charAt(0) ? row.frequency() : row.text())
                                + (hasReport(row) ? "  (has the report)" : ""))));
        return List.copyOf(lines);
    }

    private static boolean hasReport(SummaryRow row) {
        return row.group().orElseThrow().hasReport();
    }
}
