package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.sharing.SharesJvms;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The console report of a race condition shows the reads and writes that are the bug, with values and lines. */
@Tag("slow")
@SharesJvms
class InterleavingTest {
    private static String report(String program) {
        return report(program, Map.of());
    }

    private static String report(String program, Map<String, String> options) {
        return EngineTestKit.engine("detsim").selectors(selectMethod(RacyPrograms.class, program))
                .configurationParameters(options).configurationParameter("detsim.races", "off").execute().testEvents()
                .failed().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst().orElseThrow();
    }

    private static List<String> interleaving(String report) {
        return report.lines().dropWhile(line -> !line.startsWith("Interleaving of the minimal run")).skip(1)
                .takeWhile(line -> line.startsWith("  ")).toList();
    }

    @Test
    void showsARaceLongBeforeTheFailureAndNamesItsFiles() {
        var report = report("longBeforeTheFailure");
        assertThat(String.join("\n", interleaving(report))).containsSubsequence(".get() returns 1 at RacyPrograms.",
                ".get() returns 1", ".decrementAndGet() returns 0", ".decrementAndGet() returns -1",
                ".get() returns -1", "the test fails").doesNotContain("answer");
        assertThat(report.lines()).hasSizeLessThanOrEqualTo(25)
                .filteredOn(line -> line.startsWith("Full report: ") || line.startsWith("Trace viewer: ")).hasSize(2)
                .allSatisfy(line -> assertThat(Path.of(line.split(": ", 2)[1])).isNotEmptyFile());
    }

    @LongTest(quickForm = "showsARaceLongBeforeTheFailureAndNamesItsFiles")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            staticField  | reads RacyPrograms.total = 0.0                       | writes RacyPrograms.total = 1.5
            arrayElement | reads long[]#1[1] = 0                                | writes long[]#1[1] = 1
            map          | RacyPrograms#1.stock.getOrDefault("pen", 0) returns 0 | RacyPrograms#1.stock.put("pen", 1)
            subclass     | RacyPrograms.Counter#1.get() returns 0               | calls RacyPrograms.Counter#1.set(1)
            varHandle    | RacyPrograms#1.state.getVolatile() returns 0         | calls RacyPrograms#1.state.setVolatile(1)
            """)
    void showsBothReadsAndBothWritesOfALostUpdate(String program, String read, String write) {
        var rows = interleaving(report(program));
        assertThat(String.join("\n", rows)).containsSubsequence(read, read, write, write);
        assertThat(rows.subList(0, rows.size() - 1)).allMatch(row -> row.contains("(RacyPrograms.java:"));
    }

    /** A replay is not shrunk, so it has no trigger that points to the race. */
    @Test
    void showsTheRaceInAReplayToo() {
        var seed = report("subclass").split(" ", 3)[1];
        assertThat(report("subclass", Map.of("detsim.seed", seed))).containsSubsequence("for a single seed",
                ".get() returns 0", ".get() returns 0", ".set(1)", ".set(1)");
    }

    @Test
    void showsAReadThatComesTooEarly() {
        assertThat(String.join("\n", interleaving(report("publishesTooEarly")))).containsSubsequence(
                "writes RacyPrograms#1.isReady = true", "reads RacyPrograms#1.isReady = true",
                "reads RacyPrograms#1.answer = 0");
    }
}
