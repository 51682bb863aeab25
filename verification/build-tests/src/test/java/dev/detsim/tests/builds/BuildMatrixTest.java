package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.LongTest;
import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Real builds with each tool, JDK and JUnit. The property {@code cells} selects some, as in {@code -Dcells=maven/17/5.10.5}. */
class BuildMatrixTest {
    /** The trace hash of each failing test, which must be the same in all builds that have the same libraries. */
    private static final Map<String, String> HASHES = new HashMap<>();

    static Stream<String> cells() {
        var all = Stream.of("maven", "gradle").flatMap(tool -> Stream.of("17", "21", "25").flatMap(
                jdk -> Stream.of("5.10.5", "5.13.4", "6.1.3", "boot").map(junit -> tool + "/" + jdk + "/" + junit)));
        return Optional.ofNullable(System.getProperty("cells")).map(named -> Stream.of(named.split(","))).orElse(all);
    }

    @BeforeAll
    static void install() throws IOException {
        UserProject.installDetsim();
    }

    @ParameterizedTest
    @ValueSource(strings = {"maven/17/5.10.5", "gradle/17/5.13.4"})
    void oneCellOfEachTool(String cell, @TempDir Path directory) throws Exception {
        findsAndReplaysARaceAndLeavesPlainTestsAlone(cell, directory);
    }

    @LongTest(quickForm = "oneCellOfEachTool")
    @ParameterizedTest
    @MethodSource("cells")
    void findsAndReplaysARaceAndLeavesPlainTestsAlone(String cell, @TempDir Path directory) throws Exception {
        var parts = cell.split("/");
        var junit = parts[2];
        var project = UserProject.create(directory, parts[1], junit);
        assumeTrue(parts[0].equals("maven") || BuildShell.has("gradle"),
                "gradle is not on the PATH");

        var output = project.run(parts[0].equals("maven") ? "./mvnw test" : "./gradlew test");

        assertThat(directory.resolve("plain.txt")).as(output)
                .hasContent(parts[1] + " " + junit.replace("boot", "5.12.2"));
        assertThat(output).contains("Trace viewer: ", "Full report: ");
        for (var test : List.of("DirectTest", "ComposedTest")) {
            var command = found("reproduce: (.*" + test + ".*)", output);
            var hash = takeHash(project, test);
            assertThat(project.run(command)).contains("reproduce: ");
            assertThat(takeHash(project, test)).as(command).isEqualTo(hash);
            // Spring reads the whole class path, which each tool orders in its own way.
            var libraries = junit.equals("boot") ? parts[0] : junit;
            assertThat(HASHES.computeIfAbsent(test.equals("DirectTest") ? test : libraries, _ -> hash)).as(test)
                    .isEqualTo(hash);
        }
    }

    /** Reads the hash from the report of a test, and deletes the report. */
    private static String takeHash(UserProject project, String test) throws Exception {
        return found("Replay: verified.*trace hash (\\w+)",
                project.run("cat */detsim/*%s*.txt && rm */detsim/*%1$s*.txt".formatted(test)));
    }

    @Test
    void theNewestUnsupportedJUnitFailsOnlyTheSimulations(@TempDir Path directory) throws Exception {
        anOlderJUnitFailsOnlyTheSimulations("5.9.3", directory);
    }

    @LongTest(quickForm = "theNewestUnsupportedJUnitFailsOnlyTheSimulations")
    @ParameterizedTest
    @ValueSource(strings = {"5.4.2", "5.6.3", "5.7.2", "5.9.3"})
    void anOlderJUnitFailsOnlyTheSimulations(String junit, @TempDir Path directory) throws Exception {
        assumeTrue(System.getProperty("cells") == null, "only the selected cells run");
        var output = UserProject.create(directory, "17", junit).run("./mvnw test -Dtest=DirectTest");

        assertThat(output).contains("detsim needs JUnit 5.10 or later", "[1" + junit.substring(1) + "]",
                "BUILD FAILURE");
        assertThat(directory.resolve("plain.txt")).as(output).hasContent("17 " + junit);
    }
}
