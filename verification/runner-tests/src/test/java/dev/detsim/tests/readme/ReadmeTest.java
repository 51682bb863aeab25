package dev.detsim.tests.readme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.docs.Shown;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Checks the manual's last-seat test and its report, and the example in the Javadoc of {@code Sim}. */
@Tag("slow")
class ReadmeTest {
    private static final String FENCE = "```";
    private static final String SOURCE =
            "verification/runner-tests/src/test/java/dev/detsim/tests/readme/FirstTest.java";
    private static final String REPORT = reportOf("com.example.lessons.LastSeat");

    /** The manual must show the test whose report it shows. */
    @Test
    void theFailingTestIsTheOneThatTheManualShows() {
        String source = Repository.text("example/src/test/java/com/example/lessons/LastSeat.java");
        String method = source.substring(source.indexOf("    @Simulation"), source.lastIndexOf('}')).indent(-4);
        assertThat(Repository.text("docs/guides/fix-a-bug.md")).contains(FENCE + "java\n" + method + FENCE);
    }

    /** Who looks up the type in an IDE reads the same test. */
    @Test
    void theFirstTestIsTheOneThatTheJavadocShows() {
        String source = Repository.text(SOURCE);
        String shown = source.substring(source.indexOf("class FirstTest")).lines()
                .map(line -> (" * " + line).stripTrailing()).collect(Collectors.joining("\n"));
        assertThat(Repository.text("detsim-core/src/main/java/dev/detsim/Sim.java"))
                .contains("{@code\n" + shown + "\n * }</pre>");
    }

    @Test
    void theFailureIsTheOneThatTheManualShows() {
        assertThat(Shown.withoutNumbers(Repository.text("docs/reference/reports.md")))
                .contains(Shown.withoutNumbers(REPORT));
    }

    /** From any folder, with an exit status. */
    @Test
    void theScriptThatTheReportNamesRunsItsSeedAgain() throws Exception {
        var again = run(found("Fast replay: (.*)"));
        assertThat(again.waitFor()).isEqualTo(1);
        assertThat(new String(again.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains(found("(seed \\d+ failed: .*)"), found("(Replay: .*)"));
    }

    private static Process run(String script) throws IOException {
        return new ProcessBuilder(script).directory(new File("/")).redirectErrorStream(true).start();
    }

    private static String found(String pattern) {
        return Pattern.compile(pattern).matcher(REPORT).results().findFirst().orElseThrow().group(1);
    }

    private static String reportOf(String test) {
        return EngineTestKit.engine("detsim").selectors(selectClass(test)).execute().testEvents().failed().stream()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString())
                .findFirst().orElseThrow();
    }
}
