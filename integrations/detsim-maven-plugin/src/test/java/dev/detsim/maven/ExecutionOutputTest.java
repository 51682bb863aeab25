package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.output.table.RowsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExecutionOutputTest {
    private static final String ONE_TEST = "Tests run: 1, Failures: 0";

    private final Path rows;
    private final Path reports;

    ExecutionOutputTest(@TempDir Path rows, @TempDir Path reports) {
        this.rows = rows;
        this.reports = reports;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Tests run: 10, Failures: 0             | true
            <testsuite name="CartTest" tests="2">  | true
            Tests run: 0, Failures: 0              | false
            <testsuite name="CartTest" tests="0">  | false
            """)
    void aReportWithTestsNeedsAFileOfRows(String report, boolean hasTests) throws IOException {
        var output = new ExecutionOutput(rows, reports);
        Files.writeString(reports.resolve("CartTest.txt"), report);
        assertThat(output.ranWithoutDetsim()).isEqualTo(hasTests);

        RowsFile.create(rows).finish(List.of());
        assertThat(output.ranWithoutDetsim()).isFalse();
    }

    @Test
    void onlyOutputEndsASilence() throws IOException {
        var output = new ExecutionOutput(rows, reports);
        var file = RowsFile.create(rows);
        file.saveSoFar(List.of());
        assertThat(output.silence()).isEmpty();

        file.touch();
        assertThat(output.silence()).isPresent();
        assertThat(output.rows()).isEmpty();
    }

    @Test
    void theRowsOfAnEarlierExecutionDoNotCount() throws IOException {
        RowsFile.create(rows).finish(List.of(new SummaryRow(SummaryRow.Section.SIMULATED, "", 1, "")));
        var output = new ExecutionOutput(rows, reports.resolve("new"));
        Files.writeString(Files.createDirectory(reports.resolve("new")).resolve("CartTest.txt"), ONE_TEST);

        assertThat(output.rows()).isEmpty();
        assertThat(output.ranWithoutDetsim()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"jvm-12/reports, true", "other-12/reports, false"})
    void eachTestJvmMayHaveItsOwnReports(String directory, boolean isOwn) throws IOException {
        var output = new ExecutionOutput(rows, reports.resolve("jvm-${surefire.forkNumber}/reports"));
        Files.writeString(Files.createDirectories(reports.resolve(directory)).resolve("CartTest.txt"), ONE_TEST);

        assertThat(output.ranWithoutDetsim()).isEqualTo(isOwn);
    }

    @Test
    void aReportOfAnEarlierExecutionCountsOnlyIfItIsWrittenAgain() throws IOException {
        Path report = Files.writeString(reports.resolve("CartTest.txt"), ONE_TEST);
        Files.setLastModifiedTime(report, FileTime.fromMillis(0));
        var output = new ExecutionOutput(rows, reports);
        assertThat(output.ranWithoutDetsim()).isFalse();

        Files.writeString(report, ONE_TEST);
        assertThat(output.ranWithoutDetsim()).isTrue();
    }
}
