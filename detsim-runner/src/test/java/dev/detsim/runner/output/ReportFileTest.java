package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.detsim.core.secret.Secrets;
import dev.detsim.runner.common.exchange.Json;
import dev.detsim.runner.output.TestReport.Verdict;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** JVMs of one build add to one file; what earlier builds have left goes. */
class ReportFileTest {
    private static final Instant START = Instant.parse("2026-12-24T09:30:15Z");
    @TempDir
    private Path directory;

    private static TestReport test(String module, String name, Instant began) {
        return new TestReport(name, name, module, Verdict.PASSED, Optional.empty(), began, BigDecimal.ONE,
                new TestReport.Seeds(0, Optional.of(10), 10, 0, 10), Map.of(), "", List.of(), List.of(),
                Optional.empty());
    }

    private Path file() {
        return directory.resolve("report.json");
    }

    private List<String> tests() throws IOException {
        return ReportFile.read(Files.readString(file())).stream()
                .map(test -> test.get("module") + "/" + test.get("test")).toList();
    }

    @Test
    void whatThisBuildHasWrittenStaysAndTheRestGoes() throws IOException {
        new ReportFile(file().toString(), Optional.of(START.minusSeconds(60)))
                .add(List.of(test("a", "Old", START.minusSeconds(1)), test("a", "New", START.plusSeconds(1))));
        new ReportFile(file().toString(), Optional.of(START)).add(List.of(test("b", "New", START.plusSeconds(2))));
        assertThat(tests()).containsExactly("a/New", "b/New");
    }

    /** The module and the test are names, and an entry of another JVM has been masked there. */
    @Test
    void aSecretThatEqualsANameChangesNoEntry() throws IOException {
        var report = new ReportFile(file().toString(), Optional.of(START));
        report.add(List.of(test("stockroom", "stockroom", START)));
        try {
            Secrets.learn("DB_PASSWORD", "stockroom");
            Secrets.learn("DB_SECRET", START.toString());
            report.add(List.of(test("stockroom", "stockroom", START)));
            assertThat(Files.readString(file())).doesNotContain("***");
            assertThat(Json.line(Map.of("message", List.of("stockroom")))).isEqualTo("{\"message\":[\"***\"]}");
        } finally {
            Secrets.forget();
        }
    }

    @Test
    void aSecretAmongTheParametersOfATestIsMaskedAndTheTestStillReplacesItself() throws IOException {
        try {
            Secrets.learn("DB_PASSWORD", "stockroom");
            Files.writeString(file(),
                    "{\"detsim\": \"1\", \"tests\": [{\"module\": \"a\", \"test\": \"T.stockroom[0: ***]\"}]}");
            var failed = new TestReport("T.stockroom[0: stockroom]", "T", "a", Verdict.FAILED, Optional.empty(), START,
                    BigDecimal.ONE, new TestReport.Seeds(0, Optional.of(10), 10, 1, 10), Map.of(), "", List.of(),
                    List.of(), Optional.empty());
            new ReportFile(file().toString(), Optional.empty()).add(List.of(failed));
            assertThat(tests()).containsExactly("a/T.stockroom[0: ***]");
            assertThat(Files.readString(file())).doesNotContain(" stockroom");
        } finally {
            Secrets.forget();
        }
    }

    /** A test that is run again in the same build has two verdicts. */
    @Test
    void aRetryHidesNothing() throws IOException {
        for (int i = 0; i < 2; i++) {
            new ReportFile(file().toString(), Optional.of(START)).add(List.of(test("a", "Flaky", START)));
        }
        assertThat(tests()).containsExactly("a/Flaky", "a/Flaky");
    }

    /** Gradle leaves a JVM running, and does not run again what has not changed: its last verdict holds. */
    @Test
    void whereNobodyKnowsWhenTheBuildBeganATestReplacesItself() throws IOException {
        Files.writeString(file(),
                "{\"detsim\": \"1\", \"tests\": [{\"module\": \"a\", \"test\": \"One\", \"new\": null},"
                        + " {\"module\": \"a\", \"test\": \"Two\"}]}");
        new ReportFile(file().toString(), Optional.empty()).add(List.of(test("a", "Two", START)));
        new ReportFile(file().toString(), Optional.empty()).add(List.of(test("b", "One", START)));
        assertThat(tests()).containsExactly("a/One", "a/Two", "b/One");
    }

    @Test
    void aDataRaceOfFormat1IsANotice() {
        assertThat(ReportFile.read("""
                {"detsim": "1", "version": 1, "tests": [{"failures": [], "knobs": {"detsim.holdUps": "drawn"},
                 "races": [{"seed": 4, "memory": "Hits.count", "first": {"place": "Hits.hit(Hits.java:7)"}}]}]}""")
                .getFirst())
                .containsEntry("knobs", Map.of("detsim.delays", "random")).extractingByKey("findings").asString()
                .contains("kind=data race", "level=notice", "place=Hits.hit(Hits.java:7)", "seed=4",
                        "memory=Hits.count");
    }

    @Test
    void aLaterFormatIsRefused() {
        assertThatThrownBy(() -> ReportFile.read("{\"detsim\": \"9\", \"version\": 3, \"tests\": []}"))
                .hasMessageContaining("format 3");
    }

    @Test
    void nothingIsLostAmongThreads() throws IOException {
        IntStream.range(0, 20).parallel().forEach(i -> new ReportFile(file().toString(), Optional.of(START))
                .add(List.of(test("a", "Test" + i, START))));
        assertThat(tests()).hasSize(20).doesNotHaveDuplicates();
    }
}
