package dev.detsim.runner.output.table;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShortTableTest {
    @TempDir
    Path folder;

    private static Stream<SummaryRow> many(int count, IntFunction<SummaryRow> row) {
        return IntStream.range(0, count).mapToObj(row);
    }

    @Test
    void findingsGetALineEachAndTheRestIsCounted() throws IOException {
        var cause = Optional.of(new SummaryRow.Group(new CommonCause("key", "a race"), true));
        var rows = Stream.of(
                Stream.of(SummaryRow.failed("A.slow", 1, 10, Category.DELAY.alone()).ofModule("orders"),
                        new SummaryRow(Section.NEXT, "b", "", 0, "more seeds"),
                        new SummaryRow(Section.NEXT, "a", "", 0, "more time"),
                        new SummaryRow(Section.STATISTICS, "A", 0, "7 seeds/s")),
                many(3, n -> SummaryRow.failed("B.pays" + n, 4, 10, Category.THREAD_SWITCH.alone()).in(cause)),
                many(90, n -> new SummaryRow(Section.SOME_SEEDS, SummaryRow.STOPPED, "C" + n, 1 + n % 3, "")),
                many(40, n -> new SummaryRow(Section.OUT_OF_TIME, "races", "C" + n, 0, "races: out of time")),
                many(9, n -> new SummaryRow(Section.UNSIMULATED, "D" + n, 2, n < 6 ? "a process" : "a library")))
                .flatMap(part -> part).toList();
        Path file = folder.resolve("new/summary.txt");

        assertThat(new ClosingTable(rows).publish(Optional.of(file))).containsExactly(
                "detsim: 0 tests simulated, 18 not simulated, 4 failed", "Failures, the likeliest bugs first:",
                "  B.pays0         4 of 10 seeds  needs only a thread switch; one cause in 3 tests",
                "  orders: A.slow  1 of 10 seeds  needs a delay", "Incomplete checks: races: out of time (40)",
                "Seeds within detsim.budget: 90 of 90 sweeps stopped early, 30 of them after one seed",
                "Not simulated: 18 tests; the reason for 12: a process", "To check more: more time",
                "Whole table: " + file);
        assertThat(Files.readString(file)).contains("B.pays2", "C89", "D8 (2 tests)", "7 seeds/s");
    }

    @Test
    void anyNumberOfFindingsFitsOnAScreenAndNoKindDisappears() {
        for (int count : List.of(1, 5, 17, 18, 19, 20, 21, 500)) {
            var rows = Stream.of(many(count, n -> SummaryRow.failed("A.t" + n, 1, 10, Category.DELAY.alone())),
                    many(count, n -> new SummaryRow(Section.RACE, "B.field" + n, 0, "two\nlines")),
                    many(count, n -> new SummaryRow(Section.NOTICE, "C.method" + n, 0, "x".repeat(900))))
                    .flatMap(part -> part).toList();

            assertThat(new ClosingTable(rows).publish(Optional.of(folder.resolve("summary.txt"))))
                    .hasSizeLessThanOrEqualTo(23).contains("Data races:", "Notices, which failed no test:")
                    .allMatch(line -> line.length() < 200 && !line.contains("\n"));
        }
    }

    @Test
    void withoutAFileTheConsoleGetsEverything() throws IOException {
        var table =
                new ClosingTable(many(9, n -> new SummaryRow(Section.UNSIMULATED, "D" + n, 1, "a reason")).toList());

        assertThat(table.publish(Optional.of(Files.createFile(folder.resolve("file")).resolve("summary.txt"))))
                .isEqualTo(table.lines()).hasSize(11);
    }

    @Test
    void aRunThatHasNotEndedClaimsNoBudget() {
        var rows = Stream.concat(Stream.of(new SummaryRow(Section.UNFINISHED, "", 0, "")), Stream.of("A", "B", "C")
                .map(name -> new SummaryRow(Section.SOME_SEEDS, SummaryRow.STOPPED, name, 1, "1 seed so far")));

        assertThat(new ShortTable(new ClosingTable(rows.toList())).lines(folder))
                .contains("Seeds so far: 3 sweeps have not had all of their seeds");
    }

    @Test
    void theRowsOfARunThatHasNotEndedSaySo() throws IOException {
        var file = RowsFile.create(folder);
        file.saveSoFar(
                List.of(new SummaryRow(Section.SIMULATED, "", 3, ""), new SummaryRow(Section.UNFINISHED, "", 0, "")));
        assertThat(new ClosingTable(RowsFile.load(folder)).lines())
                .containsExactly(
                        "detsim: 3 tests simulated, 0 not simulated, 0 failed so far; the run has not finished");

        file.finish(List.of(new SummaryRow(Section.SIMULATED, "", 5, "")));
        assertThat(new ClosingTable(RowsFile.load(folder)).lines())
                .containsExactly("detsim: 5 tests simulated, 0 not simulated, 0 failed");
    }
}
