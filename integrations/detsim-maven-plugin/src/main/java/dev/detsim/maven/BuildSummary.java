package dev.detsim.maven;

import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.summary.SummaryRow;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;

/** The results of one goal in all modules of a build. Failing tests fail the build only after the last module, so that the table is complete. */
final class BuildSummary {
    private final List<SummaryRow> rows = new ArrayList<>();
    private final Set<String> failedTests = new TreeSet<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private final List<String> omissions = new ArrayList<>();
    private int modulesLeft;

    BuildSummary(int modules) {
        modulesLeft = modules;
    }

    /** Adds the rows of an execution. Its failed tests fail the build, unless it has {@code testFailureIgnore}. */
    synchronized void addRows(List<SummaryRow> more, boolean ignoresFailures) {
        rows.addAll(more);
        more.stream().filter(row -> !ignoresFailures && row.section() == SummaryRow.Section.FAILED)
                .map(SummaryRow::subject).forEach(failedTests::add);
    }

    synchronized void addFailure(String module, Exception failure) {
        failures.add(module + ": " + failure.getMessage());
    }

    /** Notes a test or setting that the goal leaves out. It is printed after the table, where users look. */
    synchronized void addWarning(String module, String warning) {
        warnings.add(module + ": " + warning);
    }

    /** Notes an execution whose tests have not run at all, or have run without detsim. */
    synchronized void addOmission(String module, String reason) {
        addWarning(module, reason);
        omissions.add(module);
    }

    /** Notes the end of a module, and returns whether it was the last one. */
    synchronized boolean endModule() {
        return --modulesLeft == 0;
    }

    /** Prints the table, and fails if tests have failed, or if a simulation {@code isRequired} and an execution or all tests had none. */
    synchronized void close(Log log, boolean isRequired) throws MojoFailureException {
        var table = new ClosingTable(rows);
        table.lines().forEach(log::info);
        warnings.forEach(log::warn);
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("\n", failures));
        }
        if (!failedTests.isEmpty()) {
            throw new MojoFailureException("There are test failures: " + failedTests + ". The table above lists them.");
        }
        if (isRequired && !omissions.isEmpty()) {
            throw new MojoFailureException(
                    "Tests were not simulated in " + omissions + ". The warnings above give the reasons."
                            + " To let such a build pass, add -Ddetsim.allowUnsimulated=true");
        }
        if (isRequired && table.count(SummaryRow.Section.SIMULATED) == 0) {
            throw new MojoFailureException(
                    "No test was simulated: expected at least one. The table above gives the reasons."
                            + " To let such a build pass, add -Ddetsim.allowUnsimulated=true");
        }
    }
}
