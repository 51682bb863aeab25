package dev.detsim.runner.summary;

import dev.detsim.runner.summary.SummaryRow.Section;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The result of a whole build: what was simulated, what was not, and the failures in the order in which to look at them. */
public record ClosingTable(List<SummaryRow> rows) {
    /** The two columns of a line. */
    record Line(String name, String text) {
    }

    /** Returns the number of tests in a section. */
    public long count(Section section) {
        return in(section).stream().mapToLong(SummaryRow::tests).sum();
    }

    /** Returns the lines of the table. */
    public List<String> lines() {
        long simulated = count(Section.SIMULATED);
        var lines = new ArrayList<>(List.of(String.format(Locale.ROOT,
                "detsim: %,d %s simulated, %,d not simulated, %,d failed",
                simulated, simulated == 1 ? "test" : "tests", count(Section.UNSIMULATED), count(Section.FAILED))));
        add(lines, "Failures, the likeliest bugs first:", FailureRows.of(in(Section.FAILED)));
        add(lines, "Data races:", Section.RACE);
        add(lines, "Incomplete checks:", Section.INCOMPLETE);
        add(lines, "Seeds within detsim.budget:", seeds());
        add(lines, "Not simulated:", Section.UNSIMULATED);
        add(lines, "Known failures from the baseline:", Section.KNOWN);
        add(lines, "Baseline entries that no longer fail; remove them if their bugs are fixed:", Section.STALE);
        add(lines, "Baseline entries that name no test; correct or remove them:", Section.MISSING);
        add(lines, "To accept the new failures, add these lines to the baseline:", Section.NEW_ENTRY);
        return lines;
    }

    private List<Line> seeds() {
        var complete = in(Section.ALL_SEEDS).stream()
                .collect(Collectors.groupingBy(SummaryRow::text, TreeMap::new, Collectors.toList()));
        var lines = new ArrayList<Line>();
        in(Section.SOME_SEEDS).forEach(row -> lines.add(new Line(row.subject(), row.text())));
        complete.forEach((text, same) -> lines.add(new Line(
                same.size() == 1 ? same.get(0).subject() : String.format(Locale.ROOT, "%,d sweeps", same.size()),
                text)));
        return lines;
    }

    private void add(List<String> lines, String heading, Section section) {
        add(lines, heading, in(section).stream().map(row -> new Line(name(row), row.text())).toList());
    }

    private static void add(List<String> lines, String heading, List<Line> own) {
        int width = own.stream().mapToInt(line -> line.name().length()).max().orElse(0);
        if (!own.isEmpty()) {
            lines.add(heading);
        }
        own.forEach(line -> lines.add(
                ("  " + line.name() + " ".repeat(width - line.name().length() + 2) + line.text()).stripTrailing()));
    }

    private static String name(SummaryRow row) {
        return row.subject() + (row.tests() > 1 ? String.format(Locale.ROOT, " (%,d tests)", row.tests()) : "");
    }

    private List<SummaryRow> in(Section section) {
        var settled = rows.stream().filter(row -> row.section() == Section.PRESENT).map(SummaryRow::subject)
                .collect(Collectors.toCollection(HashSet::new));
        // All modules of a build can share a baseline. A test is listed once, and only if none of them has it.
        return rows.stream()
                .filter(row -> row.section() == section && (section != Section.MISSING || settled.add(row.subject())))
                .sorted(Comparator.comparing(SummaryRow::rank).thenComparing(SummaryRow::subject)).toList();
    }
}
