package dev.detsim.maven;

import dev.detsim.runner.summary.ClosingTable;
import dev.detsim.runner.summary.SummaryRow;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugin.logging.Log;

/** The results of one goal in all modules of a build. Failing tests fail the build only after the last module, so that the table is complete. */
final class BuildSummary {
    private final Path directory;
    private final List<String> failures = new ArrayList<>();
    private final Set<String> warnings = new LinkedHashSet<>();
    private int modulesLeft;

    /** Starts the summary of so many modules, and removes the rows of an earlier build from the directory. */
    BuildSummary(Path directory, int modules) {
        this.directory = directory;
        modulesLeft = modules;
        empty(directory(false));
        empty(directory(true));
    }

    private static void empty(Path directory) {
        try (var old = Files.newDirectoryStream(Files.createDirectories(directory))) {
            for (Path file : old) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("[" + directory + "]: expected a writable directory for the closing table",
                    e);
        }
    }

    /** Returns the directory in which the test JVMs save their rows. Executions with {@code testFailureIgnore} have their own. */
    Path directory(boolean ignoresFailures) {
        return directory.resolve(ignoresFailures ? "ignored" : "enforced");
    }

    synchronized void addFailure(String module, Exception failure) {
        failures.add(module + ": " + failure.getMessage());
    }

    /** Notes a test or setting that the goal leaves out. It is printed after the table, where users look. */
    synchronized void addWarning(String module, String warning) {
        warnings.add(module + ": " + warning);
    }

    /** Notes the end of a module, and returns whether it was the last one. */
    synchronized boolean endModule() {
        return --modulesLeft == 0;
    }

    /** Prints the table, and fails if tests have failed, or if none was simulated although that {@code isRequired}. */
    synchronized void close(Log log, boolean isRequired) throws MojoFailureException, IOException {
        var enforced = SummaryRow.load(directory(false));
        var table =
                new ClosingTable(Stream.concat(enforced.stream(), SummaryRow.load(directory(true)).stream()).toList());
        table.lines().forEach(log::info);
        warnings.forEach(log::warn);
        if (!failures.isEmpty()) {
            throw new MojoFailureException(String.join("\n", failures));
        }
        var failed = enforced.stream().filter(row -> row.section() == SummaryRow.Section.FAILED)
                .map(SummaryRow::subject).distinct().sorted().toList();
        if (!failed.isEmpty()) {
            throw new MojoFailureException("There are test failures: " + failed + ". The table above lists them.");
        }
        if (isRequired && table.count(SummaryRow.Section.SIMULATED) == 0) {
            throw new MojoFailureException(
                    "No test was simulated: expected at least one. The table above gives the reasons."
                            + " To let such a build pass, add -Ddetsim.allowUnsimulated=true");
        }
    }
}
