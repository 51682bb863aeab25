package dev.detsim.runner.common.exchange;

import dev.detsim.core.secret.Secrets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * One fact for the closing table. Rows travel from test JVMs to the Maven plugin as lines of text.
 *
 * @param rank    the position within the section; rows with the same rank are sorted by name
 * @param subject a test, a class, or an entry of the baseline file
 * @param tests   the number of tests that the row stands for
 * @param text    the reason or result
 * @param group   the cause of a failure, if other failures may have it too
 * @param module  the module that it is about; empty unless the build has several
 */
public record SummaryRow(Section section, String rank, String subject, long tests, String text, Optional<Group> group,
        String module) {
    /** The system property with the directory that collects the rows of all test JVMs of one execution. */
    public static final String DIRECTORY = "dev.detsim.summary";

    /** The rank of tests that are not simulated because an upgrade breaks them. */
    public static final String UPGRADE = "upgrade";
    /** The rank of a sweep that the time or an interrupt has stopped. */
    public static final String STOPPED = "stopped";
    /** Separates how often a test failed from its diagnosis. */
    private static final String GAP = "  ";

    /** The parts of the table, in their order. */
    public enum Section {
        SIMULATED, FAILED, RACE, NOTICE, INCOMPLETE,
        /** Seeds that have kept the result of an earlier build. It holds them in place of a number of tests. */
        REUSED,
        /** An incomplete check that has run out of time. Its rank is the name of the check. */
        OUT_OF_TIME,
        /** The budget with which the check that its rank names would finish. It holds seconds in place of a number of tests. */
        ENOUGH_BUDGET,
        UNSIMULATED, KNOWN,
        /** A message of a known failure that its entry does not show. */
        KNOWN_MESSAGE,
        /** An entry that is more precise than one from an earlier release. */
        REPLACEMENT, STALE,
        /** A test that the baseline names, and that one module does not have. */
        MISSING,
        /** A test that the baseline names, and that one module has. It is not printed. */
        PRESENT, NEW_ENTRY,
        /** A sweep that has stopped before its last seed. It holds its seeds in place of a number of tests. */
        SOME_SEEDS,
        /** A sweep under a time budget that has run all of its seeds. Those with equally many share a line. */
        ALL_SEEDS,
        /** The seeds and the speed of a plain class, for the file. */
        STATISTICS,
        /** A command that would check more. That with the first rank is printed. */
        NEXT,
        /** Says that a test run has not reached its end. */
        UNFINISHED
    }

    /**
     * A failure's membership in the group of its cause.
     *
     * @param hasReport whether the test has a report of its own, and does not refer to another test's
     */
    public record Group(CommonCause cause, boolean hasReport) {
    }

    /** Creates a row without a group. */
    public SummaryRow(Section section, String rank, String subject, long tests, String text) {
        this(section, rank, subject, tests, text, Optional.empty(), "");
    }

    /** Creates a row without a rank. */
    public SummaryRow(Section section, String subject, long tests, String text) {
        this(section, "", subject, tests, text);
    }

    /** Returns the row of a failed test. */
    public static SummaryRow failed(String test, long failingSeeds, long seeds, Diagnosis diagnosis) {
        return failed(test, share(failingSeeds, seeds), diagnosis);
    }

    /** Returns the row of a failed test, with a text that says how often it failed. */
    public static SummaryRow failed(String test, String share, Diagnosis diagnosis) {
        String rank = String.format(Locale.ROOT, "%s%019d",
                rankOf(diagnosis.category()),
                diagnosis.delayNanos());
        return new SummaryRow(Section.FAILED, rank, test, 1, share + GAP + diagnosis.text());
    }

    /** Returns a copy in a group. */
    public SummaryRow in(Optional<Group> other) {
        return new SummaryRow(section, rank, subject, tests, text, other, module);
    }

    /** Returns a copy that names its module. */
    public SummaryRow ofModule(String name) {
        return new SummaryRow(section, rank, subject, tests, text, group, name);
    }

    /** Returns its subject, after its module. A line for the baseline stays as it is, because users copy it. */
    public String name() {
        boolean isCopied = section == Section.NEW_ENTRY || section == Section.REPLACEMENT;
        return module.isEmpty() || subject.isEmpty() || isCopied ? subject : module + ": " + subject;
    }

    /** Returns how often the test of a {@link #failed} row failed. */
    public String frequency() {
        return text.substring(0, text.indexOf(GAP));
    }

    /** Returns the diagnosis of a {@link #failed} row. */
    public String diagnosis() {
        return text.substring(text.indexOf(GAP) + GAP.length());
    }

    static char rankOf(Diagnosis.Category category) {
        return (char) ('a' + List.of(Diagnosis.Category.values()).indexOf(category));
    }

    /** Returns a text such as {@code 3 of 10 seeds}. */
    public static String share(long some, long seeds) {
        return String.format(Locale.ROOT, "%,d of %,d %s", some, seeds, seeds == 1 ? "seed" : "seeds");
    }

    /** Returns it as a line of text. */
    public String line() {
        return Json.encode(new SummaryRow(section, rank, Secrets.maskTestName(subject), tests, text, group, module));
    }

    /** Reads a {@link #line}. */
    public static SummaryRow parse(String line) {
        return Json.decode(line, SummaryRow.class);
    }
}
