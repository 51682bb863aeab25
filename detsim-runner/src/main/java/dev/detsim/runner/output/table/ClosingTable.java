package dev.detsim.runner.output.table;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The result of a whole build: what was simulated, what was not, and the failures in the order in which to look at them. */
public record ClosingTable(List<SummaryRow> rows) {
    /** The name of the file with the whole table. */
    public static final String FILE = "summary.txt";
    static final String FAILURES = "Failures, the likeliest bugs first:";
    static final String RACES = "Data races:";
    static final String NOTICES = "Notices, which failed no test:";
    static final String INCOMPLETE = "Incomplete checks:";
    static final String UNSIMULATED = "Not simulated:";
    static final String KNOWN = "Known failures from the baseline:";
    /** Maximum length of a line. Entries of the baseline are exempt, because users copy and search them. */
    private static final int WIDTH = 150;
    /** A longer name does not widen the first column. */
    private static final int LONGEST_ALIGNED_NAME = 70;
    private static final String CONTINUATION = " ".repeat(8);

    /** The two columns of a line. */
    record Line(String name, String text) {
    }

    /** Returns the number of tests in a section. */
    public long count(Section section) {
        return in(section).stream().mapToLong(SummaryRow::tests).sum();
    }

    /** Saves the whole table in a file, and returns the short one for the console. Without a file, it returns the whole table. */
    public List<String> publish(Optional<Path> file) {
        try {
            if (file.isPresent()) {
                var whole = new ArrayList<>(lines());
                whole.addAll(aligned("Seeds of each class:", linesOf(Section.STATISTICS)));
                Files.createDirectories(file.get().getParent());
                return new ShortTable(this).lines(Files.write(file.get(), whole));
            }
        } catch (IOException unwritable) {
            // Nothing is lost, because the console then has everything.
        }
        return lines();
    }

    String headline() {
        long simulated = count(Section.SIMULATED);
        long reused = count(Section.REUSED);
        return String.format(Locale.ROOT, "detsim: %,d %s simulated, %,d not simulated, %,d failed%s%s", simulated,
                simulated == 1 ? "test" : "tests", count(Section.UNSIMULATED), count(Section.FAILED),
                in(Section.UNFINISHED).isEmpty() ? "" : " so far; the run has not finished",
                reused == 0 ? ""
                        : String.format(Locale.ROOT, "; %,d %s reused", reused, reused == 1 ? "seed" : "seeds"));
    }

    /** Returns the lines of the whole table. */
    public List<String> lines() {
        var lines = new ArrayList<>(List.of(headline()));
        add(lines, FAILURES, FailureRows.of(in(Section.FAILED)));
        add(lines, RACES, Section.RACE);
        add(lines, NOTICES, Section.NOTICE);
        add(lines, INCOMPLETE, incomplete());
        add(lines, seedsHeading(), seeds());
        add(lines, UNSIMULATED, Section.UNSIMULATED);
        addEntries(lines, KNOWN, Section.KNOWN);
        lines.addAll(baselineAdvice());
        return lines;
    }

    /** Returns the sections that ask for an edit of the baseline. */
    List<String> baselineAdvice() {
        var lines = new ArrayList<String>();
        add(lines, "Messages of known failures that their entries do not show; check that each is the known bug:",
                Section.KNOWN_MESSAGE);
        addEntries(lines, "The outdated entries can hide new bugs. Replace them by these lines:", Section.REPLACEMENT);
        addEntries(lines, "Baseline entries that no longer fail; remove them if their bugs are fixed:", Section.STALE);
        add(lines, "Baseline entries that name no test; correct or remove them:", Section.MISSING);
        addEntries(lines, "To accept the new failures, add these lines to the baseline:", Section.NEW_ENTRY);
        return lines;
    }

    /** A check that has run out of time in several tests is stated once, with their names below it. */
    List<Line> incomplete() {
        var lines = new ArrayList<>(linesOf(Section.INCOMPLETE));
        in(Section.OUT_OF_TIME).stream()
                .collect(Collectors.groupingBy(SummaryRow::rank, TreeMap::new, Collectors.toList()))
                .forEach((check, missed) -> {
                    if (missed.size() == 1) {
                        lines.add(new Line(missed.get(0).name(), missed.get(0).text() + enoughBudget(check)));
                    } else {
                        lines.add(new Line(String.format(Locale.ROOT, "%,d sweeps", missed.size()),
                                check + ": out of time" + enoughBudget(check)));
                        missed.stream().map(SummaryRow::name).distinct()
                                .forEach(name -> lines.add(new Line("  " + name, "")));
                    }
                });
        return lines;
    }

    private String enoughBudget(String check) {
        return in(Section.ENOUGH_BUDGET).stream().filter(row -> row.rank().equals(check)).map(SummaryRow::tests)
                .max(Long::compare).map(ClosingTable::budgetOf)
                .map("; about -Ddetsim.budget=%s would suffice"::formatted)
                .orElse("");
    }

    /** Returns a value for {@code detsim.budget} of at least so many seconds. */
    public static String budgetOf(long seconds) {
        return seconds <= 120 ? (seconds + 9) / 10 * 10 + "s" : (seconds + 59) / 60 + "m";
    }

    String seedsHeading() {
        return in(Section.UNFINISHED).isEmpty() ? "Seeds within detsim.budget:" : "Seeds so far:";
    }

    List<Line> seeds() {
        var complete = in(Section.ALL_SEEDS).stream()
                .collect(Collectors.groupingBy(SummaryRow::text, TreeMap::new, Collectors.toList()));
        var lines = new ArrayList<Line>();
        in(Section.SOME_SEEDS).forEach(row -> lines.add(new Line(row.name(), row.text())));
        complete.forEach((text, same) -> lines.add(new Line(
                same.size() == 1 ? same.get(0).name() : String.format(Locale.ROOT, "%,d sweeps", same.size()),
                text)));
        return lines;
    }

    private void add(List<String> lines, String heading, Section section) {
        add(lines, heading, linesOf(section));
    }

    private static void add(List<String> lines, String heading, List<Line> own) {
        aligned(heading, own).forEach(line -> lines.addAll(wrapped(line)));
    }

    private void addEntries(List<String> lines, String heading, Section section) {
        lines.addAll(aligned(heading, linesOf(section)));
    }

    List<Line> linesOf(Section section) {
        return in(section).stream().map(row -> new Line(name(row), row.text())).toList();
    }

    static List<String> aligned(String heading, List<Line> own) {
        int width = own.stream().filter(line -> !line.text().isEmpty()).mapToInt(line -> line.name().length())
                .filter(length -> length <= LONGEST_ALIGNED_NAME).max().orElse(0);
        return own.isEmpty() ? List.of() : Stream.concat(Stream.of(heading), own.stream()
                .map(line -> ("  " + line.name() + " ".repeat(Math.max(0, width - line.name().length()) + 2)
                        + line.text()).stripTrailing()))
                .toList();
    }

    /**
     * Breaks a line before its last cell, so that a search for that text still finds it. If that is not enough, it breaks at spaces, and between
     * the methods of a selection. A longer word stays whole.
     */
    private static List<String> wrapped(String line) {
        var lines = new ArrayList<String>();
        String rest = line;
        while (rest.length() > WIDTH) {
            int indent = rest.length() - rest.stripLeading().length();
            int cell = rest.lastIndexOf("  ") + 2;
            int end = cell > indent && cell <= WIDTH && CONTINUATION.length() + rest.length() - cell <= WIDTH ? cell
                    : Math.max(rest.lastIndexOf(' ', WIDTH), rest.lastIndexOf('+', WIDTH - 1) + 1);
            end = end > indent ? end : rest.indexOf(' ', Math.max(WIDTH, indent));
            if (end < 0) {
                break;
            }
            lines.add(rest.substring(0, end).stripTrailing());
            rest = CONTINUATION + rest.substring(end).stripLeading();
        }
        lines.add(rest);
        return lines;
    }

    private static String name(SummaryRow row) {
        return row.name() + (row.tests() > 1 ? String.format(Locale.ROOT, " (%,d tests)", row.tests()) : "");
    }

    /** Returns the rows of a section, in their order. */
    public List<SummaryRow> in(Section section) {
        var settled = rows.stream().filter(row -> row.section() == Section.PRESENT).map(SummaryRow::subject)
                .collect(Collectors.toCollection(HashSet::new));
        // All modules of a build can share a baseline. A test is listed once, and only if none of them has it.
        return rows.stream()
                .filter(row -> row.section() == section && (section != Section.MISSING || settled.add(row.subject())))
                .sorted(Comparator.comparing(SummaryRow::rank).thenComparing(SummaryRow::subject)).toList();
    }
}
