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
 * Measures the detection rates of {@code detection-rates.txt}, and fails if the search has become weaker than that file states. The measured
 * counts go to {@code target/detection-rates.txt}.
 */
@Tag("slow")
class BugTablesTest {
    private static final String THRESHOLDS =
            "verification/world-tests/src/test/resources/dev/detsim/tests/bugs/detection-rates.txt";
    private static final List<String> MEASURED = new ArrayList<>();

    /** The programs of a group of the file, in the order of its lines. */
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
    void findsBugsAsOftenAsTheFileStates(Table table) {
        List<Integer> documented = documentedCounts(table.heading());
        assertThat(documented).as("lines of the group").hasSameSizeAs(table.programs());
        List<DetectionRate> rates = new ArrayList<>();
        MEASURED.add("\n[" + table.heading() + "]");
        for (Hunt program : table.programs()) {
            List<Long> failing = program.failing(table.seeds());
            rates.add(new DetectionRate(program.name(), documented.get(rates.size()), failing.size(), table.seeds()));
            MEASURED.add(failing.size() + " " + program.name());
        }

        assertThat(DetectionRate.regressions(rates))
                .as("rates below the thresholds. If the loss is intended, copy the counts from target/detection-rates.txt")
                .isEmpty();
    }

    private static List<Integer> documentedCounts(String heading) {
        return Repository.text(THRESHOLDS).lines().dropWhile(line -> !line.equals("[" + heading + "]")).skip(1)
                .takeWhile(line -> !line.isBlank()).filter(line -> !line.startsWith("#"))
                .map(line -> Integer.valueOf(line.substring(0, line.indexOf(' ')))).toList();
    }

    @AfterAll
    static void writeRows() throws IOException {
        Files.write(Path.of("target/detection-rates.txt"), MEASURED);
    }
}
