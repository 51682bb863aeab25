package dev.detsim.runner.output.table;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.runner.common.exchange.CommonCause;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.Diagnosis.Category;
import dev.detsim.runner.common.exchange.SummaryRow;
import dev.detsim.runner.common.exchange.SummaryRow.Group;
import dev.detsim.runner.common.exchange.SummaryRow.Section;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.CharRange;
import org.junit.jupiter.api.Test;

class ClosingTableTest {
    @Test
    void ranksFailuresByClassAndThenByTheLengthOfTheirDelays() {
        var table = new ClosingTable(List.of(SummaryRow.failed("A.broken", 10, 10, Category.PLAIN_JVM.alone()),
                SummaryRow.failed("B.slow", 1, 10, Category.DELAY.lasting(2_000_000_000, "2 s")),
                SummaryRow.failed("C.quick", 2, 10, Category.DELAY.lasting(900, "900 ns")),
                SummaryRow.failed("D.race", 3, 1000, Category.THREAD_SWITCH.alone()),
                new SummaryRow(Section.SIMULATED, "", 5, ""), new SummaryRow(Section.SIMULATED, "", 2, ""),
                new SummaryRow(Section.UNSIMULATED, "E", 3, "a reason")));

        assertThat(table.lines()).containsExactly("detsim: 7 tests simulated, 3 not simulated, 4 failed",
                "Failures, the likeliest bugs first:", "  D.race    3 of 1,000 seeds  needs only a thread switch",
                "  C.quick   2 of 10 seeds  needs a delay (900 ns)",
                "  B.slow    1 of 10 seeds  needs a delay (2 s)",
                "  A.broken  10 of 10 seeds  fails on a plain JVM too", "Not simulated:", "  E (3 tests)  a reason");
    }

    @Test
    void listsTheTestsOfOneCauseBelowItsLikeliestFailure() {
        var table = new ClosingTable(List.of(failed("B.b", Category.DELAY.lasting(9, "9 ns"), "race", true),
                failed("D.other", Category.DELAY.lasting(1, "1 ns"), "another race", true),
                failed("C.c", Category.THREAD_SWITCH.alone(), "race", false),
                failed("A.a", Category.THREAD_SWITCH.alone(), "race", false),
                SummaryRow.failed("E.e", 1, 10, Category.UNKNOWN.alone()),
                SummaryRow.failed("E.e", 1, 10, Category.UNKNOWN.alone())));

        assertThat(String.join("\n", table.lines())).isEqualTo("""
                detsim: 0 tests simulated, 0 not simulated, 6 failed
                Failures, the likeliest bugs first:
                  3 tests with one cause  needs only a thread switch
                                          cause: the race
                    B.b                   2 of 10 seeds  needs a delay (9 ns)  (has the report)
                    A.a                   2 of 10 seeds
                    C.c                   2 of 10 seeds
                  D.other                 2 of 10 seeds  needs a delay (1 ns)
                  E.e                     1 of 10 seeds  not classified
                  E.e                     1 of 10 seeds  not classified""");
    }

    @Test
    void aLongRowIsWrappedAndWidensNoOther() {
        String methods = "Shop." + "sellsTheLastItemOnce+".repeat(20) + "closes";
        String entry = "Shop.sells :: " + "a long message ".repeat(20) + ":: id 1";
        var lines = new ClosingTable(List.of(new SummaryRow(Section.UNSIMULATED, methods, 1, "a reason ".repeat(30)),
                new SummaryRow(Section.UNSIMULATED, "Till", 1, "another reason"),
                new SummaryRow(Section.NEW_ENTRY, entry, 0, ""))).lines();

        assertThat(lines).contains("  Till  another reason").endsWith("  " + entry);
        assertThat(lines.subList(0, lines.size() - 1)).allMatch(line -> line.length() <= 150);
        assertThat(String.join("", lines).replace(" ", "")).contains(methods + "areason".repeat(30));
    }

    @Test
    void aLineForTheBaselineDoesNotNameItsModule() {
        String entry = "Shop.sells :: java.lang.AssertionError :: id 1";
        for (var section : List.of(Section.NEW_ENTRY, Section.REPLACEMENT)) {
            assertThat(new ClosingTable(List.of(new SummaryRow(section, entry, 0, "").ofModule("orders"))).lines())
                    .endsWith("  " + entry);
        }
    }

    @Test
    void aMissedCheckIsStatedOnceWithTheLargestEstimate() {
        var lines = new ClosingTable(List.of(new SummaryRow(Section.OUT_OF_TIME, "races", "A", 0, "races: out of time"),
                new SummaryRow(Section.OUT_OF_TIME, "races", "B", 0, "races: out of time"),
                new SummaryRow(Section.ENOUGH_BUDGET, "races", "", 95, ""),
                new SummaryRow(Section.ENOUGH_BUDGET, "races", "", 181, ""),
                new SummaryRow(Section.ENOUGH_BUDGET, "faults", "", 900, ""))).lines();

        assertThat(lines).endsWith("Incomplete checks:",
                "  2 sweeps  races: out of time; about -Ddetsim.budget=4m would suffice", "    A", "    B");
    }

    private static SummaryRow failed(String test, Diagnosis diagnosis, String cause, boolean hasReport) {
        return SummaryRow.failed(test, 2, 10, diagnosis)
                .in(Optional.of(new Group(new CommonCause(cause, "the " + cause), hasReport)));
    }

    @Property(seed = "70", tries = 100)
    void aRowSurvivesItsFile(@ForAll Section section, @ForAll @CharRange(from = 0, to = 0x3000) String name,
            @ForAll long tests, @ForAll boolean hasReport)
            throws IOException {
        var row = new SummaryRow(section, name, tests, name);
        var grouped = row.in(Optional.of(new Group(new CommonCause(name + 1, name), hasReport)));
        Path directory = Files.createTempDirectory("rows");
        try {
            RowsFile.create(directory).finish(List.of(row, grouped));
            assertThat(RowsFile.load(directory)).containsExactly(row, grouped);
        } finally {
            Stream.of(requireNonNull(directory.toFile().listFiles())).forEach(File::delete);
            Files.delete(directory);
        }
    }
}
