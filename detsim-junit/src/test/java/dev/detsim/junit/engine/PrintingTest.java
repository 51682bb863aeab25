package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.core.trace.Printed;
import dev.detsim.tests.junit.Samples;
import dev.detsim.tests.junit.Speaks;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** The output of a failing seed is saved once. The console shows that of a single seed, and that of all seeds on request. */
class PrintingTest {
    private static final Pattern LOG = Pattern.compile("(?m)^Node output: (.*\\.log)$");
    private String report = "";

    private String printed(Map<String, String> options) {
        var before = System.out;
        var text = new ByteArrayOutputStream();
        System.setOut(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            report = EngineTestKit.engine("detsim").selectors(selectClass(Speaks.class))
                    .configurationParameters(options)
                    .configurationParameter("detsim.parallel", "1").execute().testEvents().failed().stream()
                    .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                    .map(Throwable::toString).findFirst().orElse("");
        } finally {
            System.setOut(before);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /** Reads the log that the last report names, and deletes it so that no later test finds it. */
    private String takeLog() throws IOException {
        assertThat(report).containsPattern(LOG);
        var log = Path.of(LOG.matcher(report).results().findFirst().orElseThrow().group(1));
        var text = Files.readString(log);
        Files.delete(log);
        return text;
    }

    @Tag("slow")
    @Test
    void aSweepSavesThatOfTheFailingSeedOnce() throws IOException {
        assertThat(printed(Map.of("detsim.explain", "1s"))).isEmpty();
        assertThat(takeLog()).isEqualTo("seed 2 speaks\n");
    }

    @Test
    void withoutAPlaceForFilesTheConsoleShowsItOnce() {
        var bench = new Bench();
        bench.runner = (options, body) -> {
            var run = bench.worlds.run(options, body);
            var line = new Printed(false, ("output of " + run.seed() + "\n").getBytes(StandardCharsets.UTF_8));
            return run.withRecording(run.recording().printed(List.of(line)));
        };
        bench.run(selectMethod(Samples.Outcomes.class, "failsFromSevenOn", "dev.detsim.Sim"));
        assertThat(bench.out()).isEqualTo("output of 7\n");
    }

    @Test
    void aFileGetsThatOfEachSeed(@TempDir Path directory) throws IOException {
        var file = directory.resolve("output.txt");
        assertThat(printed(Map.of("detsim.outputTo", file.toString(), "detsim.explain", "0"))).isEmpty();
        assertThat(takeLog()).isEqualTo("seed 2 speaks\n");
        assertThat(Files.readString(file)).startsWith("""
                detsim: output of seed 0:
                seed 0 speaks
                detsim: output of seed 1:
                seed 1 speaks
                """);
    }

    @Test
    void allIsShownOnRequest() {
        assertThat(printed(Map.of("detsim.output", "plain", "detsim.explain", "0")))
                .startsWith("seed 0 speaks\nseed 1 speaks\nseed 2 speaks\n");
    }

    @Test
    void anOnlySeedIsShownAtOnce() {
        assertThat(printed(Map.of("detsim.seed", "1"))).startsWith("seed 1 speaks\ndetsim: seed 1 passed: ");
    }
}
