package dev.detsim.tests.guide;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.docs.Shown;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Events;

/** The lessons of the example, and what their page shows of them. */
@Tag("slow")
@SharesJvms
class LessonsTest {
    static final List<String> LESSONS =
            List.of("Lesson1Seed", "Lesson2Node", "Lesson3Fault", "Lesson4Disk", "Lesson5Plan", "Lesson6Everywhere");
    private static final String PAGE = "docs/tutorial.md";
    private static final Pattern BLOCK = Pattern.compile("\n```(\\w*)\n(.*?\n)```(?=\n)", Pattern.DOTALL);

    /** Without other JVMs: it takes less than a second. */
    @ParameterizedTest
    @FieldSource("LESSONS")
    void theBugIsFoundAndTheFixPasses(String lesson) {
        var tests = run(lesson, Map.of("detsim.explain", "0", "detsim.races", "off"));
        assertThat(names(tests.succeeded())).containsExactly("fixed");
        assertThat(names(tests.failed())).containsExactly("broken");
        assertThat(report(tests)).startsWith(outputs(lesson).getFirst().lines().findFirst().orElseThrow());
    }

    @ParameterizedTest
    @FieldSource("LESSONS")
    void thePageShowsTheReport(String lesson) {
        // Otherwise the reproduce command would name the profile that runs this test.
        assertThat(report(run(lesson, Map.of("detsim.command", "mvn test")))).startsWith(outputs(lesson).getFirst());
    }

    @Test
    void thePageShowsThePlan(@TempDir Path directory) throws IOException {
        Path plan = directory.resolve("plan.txt");
        run("Lesson5Plan", Map.of("detsim.planTo", plan.toString())).failed()
                .assertStatistics(tests -> tests.failed(1));
        // This module's tests run with detsim.share, which the example does not set.
        String withoutShare = Files.readString(plan).replaceAll("option share .*\n", "");
        assertThat(Shown.withoutNumbers(withoutShare)).isEqualTo(outputs("Lesson5Plan").getLast());
    }

    /** The output in the section of a lesson, which has its number. */
    private static List<String> outputs(String lesson) {
        String page = Repository.text(PAGE);
        String section = page.substring(page.indexOf("\n## " + lesson.replaceAll("\\D", "") + ". "));
        return blocks("", section.substring(0, section.indexOf("\n## ", 1))).stream().map(Shown::withoutNumbers)
                .toList();
    }

    private static List<String> blocks(String language, String text) {
        return BLOCK.matcher(text).results().filter(block -> block.group(1).equals(language))
                .map(block -> block.group(2)).toList();
    }

    private static Events run(String lesson, Map<String, String> knobs) {
        return EngineTestKit.engine("detsim").selectors(selectClass("com.example.lessons." + lesson))
                .configurationParameters(knobs).execute().testEvents();
    }

    private static List<String> names(Events tests) {
        return tests.stream().map(event -> event.getTestDescriptor().getDisplayName().replaceAll("\\(.*", "")).toList();
    }

    /** The page has the files of somebody who is in the example's directory. */
    private static String report(Events tests) {
        return tests.failed().stream().map(event -> event.getRequiredPayload(TestExecutionResult.class))
                .map(result -> result.getThrowable().orElseThrow().toString())
                .map(text -> text.replace(Path.of("").toAbsolutePath().toString(), "/home/user/detsim/example"))
                .map(Shown::withoutNumbers).findFirst().orElseThrow();
    }
}
