package dev.detsim.maven;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.table.RowsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The files that one execution of Surefire or Failsafe writes: detsim's rows for the closing table, and that plugin's own reports. */
final class ExecutionOutput {
    /** The count of tests in a text report or an XML report, unless it is zero. */
    private static final Pattern SOME_TESTS = Pattern.compile("Tests run: [1-9]|<testsuite [^>]*\\btests=\"[1-9]");
    private static final String FORK_NUMBER = "${surefire.forkNumber}";

    private final Path rows;
    private final Path reports;
    private final Map<Path, FileTime> earlierReports;

    /** Removes the rows of earlier executions, and notes their reports. Call it before the execution. */
    ExecutionOutput(Path rows, Path reports) throws IOException {
        this.rows = rows;
        this.reports = reports;
        for (Path file : files(Files.createDirectories(rows)).keySet()) {
            Files.delete(file);
        }
        earlierReports = files(reports);
    }

    List<SummaryRow> rows() throws IOException {
        return RowsFile.load(rows);
    }

    /** Returns the time since detsim has last printed something in a test JVM; empty if it has printed nothing. */
    Optional<Duration> silence() {
        return RowsFile.silence(rows);
    }

    /** Returns whether tests ran although detsim has saved no result. It saves a file in each test JVM, even if it has no rows. */
    boolean ranWithoutDetsim() throws IOException {
        if (files(rows).keySet().stream().anyMatch(RowsFile::isFinished)) {
            return false;
        }
        for (var report : files(reports).entrySet()) {
            if (!report.getValue().equals(earlierReports.get(report.getKey()))
                    && SOME_TESTS.matcher(Files.readString(report.getKey(), StandardCharsets.ISO_8859_1)).find()) {
                return true;
            }
        }
        return false;
    }

    private static Map<Path, FileTime> files(Path directory) throws IOException {
        var times = new HashMap<Path, FileTime>();
        for (Path file : children(directory)) {
            if (Files.isRegularFile(file)) {
                times.put(file, Files.getLastModifiedTime(file));
            }
        }
        return times;
    }

    /** Lists a directory, or one for each test JVM if the path has {@link #FORK_NUMBER}. */
    private static List<Path> children(Path directory) throws IOException {
        var directories = List.of(directory);
        if (directory.toString().contains(FORK_NUMBER)) {
            String name = Pattern.quote(directory.getFileName().toString()).replace(FORK_NUMBER, "\\E\\d+\\Q");
            directories = children(directory.resolveSibling("")).stream()
                    .filter(sibling -> sibling.getFileName().toString().matches(name)).toList();
        }
        var children = new ArrayList<Path>();
        for (Path each : directories.stream().filter(Files::isDirectory).toList()) {
            try (var files = Files.list(each)) {
                files.forEach(children::add);
            }
        }
        return children;
    }
}
