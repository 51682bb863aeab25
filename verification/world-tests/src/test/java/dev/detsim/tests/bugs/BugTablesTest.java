package dev.detsim.tests.bugs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.SimBody;
import dev.detsim.tests.bugs.corners.Corners;
import dev.detsim.tests.bugs.flaky.FlakyTest;
import dev.detsim.tests.bugs.machines.Machines;
import dev.detsim.tests.bugs.sctbench.SctBench;
import dev.detsim.tests.bugs.servers.SmallServer;
import dev.detsim.tests.bugs.textbook.FirstTries;
import dev.detsim.tests.bugs.textbook.Mistake;
import dev.detsim.tests.docs.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Measures the tables of {@code docs/contributing/bug-detection.md}, and fails if the search has become weaker than they state. The measured
 * rows go to {@code target/bugs.md}.
 */
@Tag("slow")
class BugTablesTest {
    private static final List<String> MEASURED = new ArrayList<>();

    /** The programs of a section of the page, in the order of its rows. */
    record Table(String heading, int seeds, List<Hunt> programs) {
        @Override
        public String toString() {
            return heading;
        }
    }

    static Stream<Table> tables() {
        return Stream.of(
                new Table("SCTBench", 500, SctBench.ALL.stream()
                        .map(bench -> new Hunt(bench.name(), _ -> bench.program().get().run())).toList()),
                mistakes("Shared objects without locks", FirstTries.ALL),
                mistakes("Textbook bugs", Mistake.ALL),
                mistakes("Less common concurrency bugs", Corners.ALL),
                mistakes("Environment-dependent bugs", Machines.ALL),
                new Table("Small servers", 200,
                        SmallServer.ALL.stream().map(server -> new Hunt(server.name(), server.wrongWorld())).toList()),
                new Table("Flaky tests", 1000,
                        FlakyTest.ALL.stream().map(test -> new Hunt(test.name(), body(test.flaky()))).toList()));
    }

    private static Table mistakes(String heading, List<Mistake> mistakes) {
        return new Table(heading, 1000,
                mistakes.stream().map(mistake -> new Hunt(mistake.name(), body(mistake.wrong()))).toList());
    }

    private static SimBody body(Program program) {
        return _ -> program.run();
    }

    @ParameterizedTest
    @MethodSource("tables")
    void findsBugsAsOftenAsTheManualStates(Table table) {
        List<Integer> documented = documentedCounts(table.heading());
        assertThat(documented).as("rows under the heading").hasSameSizeAs(table.programs());
        List<DetectionRate> rates = new ArrayList<>();
        MEASURED.add("\n## " + table.heading());
        for (Hunt program : table.programs()) {
            List<Long> failing = program.failing(table.seeds());
            rates.add(new DetectionRate(program.name(), documented.get(rates.size()), failing.size(), table.seeds()));
            MEASURED.add("| %s | %d | %s |".formatted(program.name(), failing.size(),
                    failing.isEmpty() ? "" : failing.getFirst()));
        }

        assertThat(DetectionRate.regressions(rates))
                .as("rates below the manual's. If the loss is intended, copy the rows from target/bugs.md").isEmpty();
    }

    /** Returns the second column of the table under a heading. */
    private static List<Integer> documentedCounts(String heading) {
        return Repository.text("docs/contributing/bug-detection.md").lines()
                .dropWhile(line -> !line.equals("## " + heading)).skip(1).takeWhile(line -> !line.startsWith("#"))
                .filter(line -> line.startsWith("|")).skip(2).map(row -> Integer.valueOf(row.split("\\|")[2].strip()))
                .toList();
    }

    @AfterAll
    static void writeRows() throws IOException {
        Files.write(Path.of("target/bugs.md"), MEASURED);
    }
}
