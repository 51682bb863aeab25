package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.Sim;
import dev.detsim.runner.output.ReportFile;
import dev.detsim.runner.session.EarlierReport;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.tests.junit.Samples;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.testkit.engine.Events;

/** What a JVM leaves if it is killed during a sweep: the files and the console are read while seed 9 runs. Seeds fail from 7 on. */
class InterruptedSweepTest {
    private static final String TEST = Samples.Outcomes.class.getName() + ".failsFromSevenOn";
    private static final String UNFINISHED = "\"unfinished\": true";
    private final Bench bench = new Bench();

    @TempDir
    private Path directory;
    private volatile String report = "";
    private volatile String console = "";
    private volatile List<String> corpus = List.of();

    private Path file() {
        return directory.resolve("report.json");
    }

    @BeforeEach
    void lookDuringSeedNine() {
        bench.parameters.putAll(Map.of("detsim.report", file().toString(), "detsim.seeds", "20", "detsim.failures", "3",
                "detsim.corpus", directory.toString()));
        bench.runner = (options, body) -> {
            if (options.seed() == 9 && report.isEmpty()) {
                look();
            }
            return bench.worlds.run(options, body);
        };
    }

    /** Seeds run ahead of the thread that counts them, so this waits until that thread has named seed 8. */
    private void look() {
        var deadline = Instant.now().plus(Duration.ofSeconds(30));
        while (!bench.err().contains("seed 8 ") && Instant.now().isBefore(deadline)) {
            Thread.onSpinWait();
        }
        report = read();
        console = bench.err();
        corpus = List.of(directory.toFile().list());
    }

    private String read() {
        try {
            return new String(Files.readAllBytes(file()), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Events run(String method) {
        return bench.run(selectMethod(Samples.Outcomes.class, method, Sim.class)).testEvents();
    }

    private void assertBothFailuresAreKnown() throws IOException {
        assertThat(report).contains(UNFINISHED, "\"seed\": 7", "\"seed\": 8")
                .containsIgnoringWhitespaces("\"failed\": [\"" + TEST + "\"]");
        assertThat(TestReportsTest.mistakes(TestReportsTest.strict(), report)).isEmpty();
        assertThat(console).contains("seed 7 failed: ", "seed 8 failed: ");
    }

    @Test
    void failuresAreSavedAndNamedAtOnceAndReplacedAtTheEnd() throws IOException {
        run("failsFromSevenOn");
        assertBothFailuresAreKnown();
        assertThat(corpus).anyMatch(name -> name.endsWith("failsFromSevenOn-7.txt"));
        assertThat(read()).doesNotContain(UNFINISHED);
        assertThat(ReportFile.read(read())).hasSize(1);
        assertThat(directory.toFile().list()).hasSize(2);
    }

    @Tag("slow")
    @Test
    void theReportOfAUnitStaysUnfinishedUntilTheMerge() throws IOException {
        bench.parameters.putAll(Map.of("detsim.shards", "1", "detsim.shard", "0", "detsim.results",
                directory.resolve("results").toString()));
        run("failsFromSevenOn");
        assertBothFailuresAreKnown();
        assertThat(read()).contains(UNFINISHED);
        bench.parameters.put("detsim.shard", "merge");
        run("failsFromSevenOn");
        assertThat(read()).doesNotContain(UNFINISHED).contains("\"seed\": 9");
    }

    @Test
    void aLostSeedIsSavedAndNamedAtOnce() {
        var runner = bench.runner;
        bench.runner =
                (options, body) -> options.seed() == 8 ? LostSeed.result(8, "it crashed") : runner.run(options, body);
        run("passes");
        assertThat(report).contains(UNFINISHED, "\"seed\": 8");
        assertThat(console).contains("seed 8 was lost: it crashed");
    }

    @Test
    void aSweepWithoutAFailureIsUnfinishedWhileItRuns() {
        bench.runner = (options, body) -> {
            report = read();
            return bench.worlds.run(options, body);
        };
        run("passes");
        assertThat(report).contains(UNFINISHED, "\"verdict\": \"aborted\"");
        assertThat(read()).doesNotContain(UNFINISHED, "aborted");
    }

    @Test
    void anUnfinishedReportProvesNothing() throws IOException {
        run("failsFromSevenOn");
        assertRefused(report, "but it is unfinished for " + TEST);
    }

    @Test
    void aReportWithoutAFailingSeedProvesNothing() throws IOException {
        assertRefused("{\"detsim\": \"0.1.0\", \"version\": 1, \"failed\": [], \"tests\": []}", "no fix to verify");
    }

    @Test
    void aReportOnOtherTestsIsNotTakenForAProof() {
        run("failsFromSevenOn");
        assertThat(new EarlierReport(file().toString(), ".").unused()).get().asString()
                .contains("no fix was verified here", TEST);
    }

    private void assertRefused(String text, String why) throws IOException {
        var before = Files.writeString(directory.resolve("before.json"), text);
        var proof = new Bench();
        proof.parameters.put("detsim.prove", before.toString());
        assertThat(proof.run(selectMethod(Samples.Outcomes.class, "passes", Sim.class)).testEvents().failed().list())
                .singleElement().asString().contains(why);
    }
}
