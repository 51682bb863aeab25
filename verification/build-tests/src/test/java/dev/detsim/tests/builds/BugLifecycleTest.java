package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows bugs through real builds: the reproduce command, the corpus and {@code detsim.prove} fail until the source is fixed, and then
 * pass. By default, each tool and each search runs at least once. {@code -Dlifecycles=all} runs all pairs, and {@code
 * -Dlifecycles=failsafe/order,gradle_plugin/plain} selects some. A failed pair keeps its project, with the output of each build.
 */
class BugLifecycleTest {
    private static final String DEFAULT_CELLS =
            "surefire/annotations,failsafe/options,maven_plugin/order,gradle_plugin/options,gradle/plain";
    private static final Pattern REPORT_FILE =
            Pattern.compile("(?:Fast replay|Twin plans|Trace viewer|Full report): \"?([^\"\\s]+)");

    /** Searches that share a build, with the test classes in which they find a bug. */
    @SuppressWarnings("ImmutableEnumChecker")
    private enum Searches {
        ANNOTATIONS(Map.of(), "SeedsTest", "FaultsTest", "DiskStatesTest", "SchedulesTest", "RacesTest"),
        OPTIONS(Map.of("enumerate", "faults", "races", "fail"), "FaultOptionTest", "RaceOptionTest"),
        PLAIN(Map.of("seeds", "100"), "PlainTest"),
        ORDER(Map.of("hunt", "3s"), "OrderTest");

        final Map<String, String> options;
        final List<String> classes;

        Searches(Map<String, String> options, String... classes) {
            this.options = options;
            this.classes = List.of(classes);
        }

        boolean hasPlainTests() {
            return this == PLAIN || this == ORDER;
        }

        String command(BuildTool tool, String method, Map<String, String> given) {
            var all = new TreeMap<>(given);
            if (hasPlainTests()) {
                all.put("all", "true");
            }
            var tests = Stream.concat(classes.stream().map(name -> name + method),
                    Stream.of("SaleTest").filter(_ -> this == ORDER));
            return tool.command(tests.toList(), all, hasPlainTests());
        }
    }

    /** The console output of a build, and JUnit's XML report for each class that has a bug. */
    private record Build(Path log, String output, Map<String, String> results) {
    }

    private final SoftAssertions softly = new SoftAssertions();

    static Stream<String> cells() {
        var cells = System.getProperty("lifecycles", DEFAULT_CELLS).toUpperCase(Locale.ROOT);
        return !cells.equals("ALL") ? Stream.of(cells.split(",", -1))
                : Stream.of(BuildTool.values())
                        .flatMap(tool -> Stream.of(Searches.values()).map(searches -> tool + "/" + searches));
    }

    @BeforeAll
    static void install() throws IOException {
        UserProject.installDetsim();
        UserProject.installPlugins();
    }

    @ParameterizedTest
    @MethodSource("cells")
    void everyReplayFailsUntilTheBugIsFixed(String cell, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        var tool = BuildTool.valueOf(found("(.*)/", cell));
        var searches = Searches.valueOf(found("/(.*)", cell));
        var project = tool.create(directory, searches.hasPlainTests());
        assumeTrue(!tool.isGradle() || BuildShell.has("gradle"), "gradle is not on the PATH");
        var options = new TreeMap<>(searches.options);
        options.putAll(Map.of("corpus", "corpus", "report", "before.json"));

        var search = build(project, "search", searches.command(tool, "#findsTheBug", options), searches.classes);
        expect(search, true);
        checkReports(project, search);
        var files = reportFiles(search);

        replay(project, tool, searches, search, true);
        softly.assertThat(project.run(found("Fast replay: (.*)", search.output()))).as("the fast replay")
                .contains("reproduce: ", "sign=", "shop.db=VALUE")
                .doesNotContain(files.keySet().stream().map(file -> file + "\n").toList());
        files.forEach((file, text) -> softly.assertThat(Repository.text(file).equals(text)).as("%s is unchanged", file)
                .isTrue());

        project.edit("src/main/java/shop/Shop.java", "\\S.* // fix: ", "");
        replay(project, tool, searches, search, false);
        softly.assertAll();
    }

    @Test
    void theGradlePluginShowsTheReportWhateverTheLoggingAndTheCache(@TempDir Path directory) throws Exception {
        var project = BuildTool.GRADLE_PLUGIN.create(directory, false);
        assumeTrue(BuildShell.has("gradle"), "gradle is not on the PATH");
        project.edit("build.gradle", "useJUnitPlatform\\(\\)", "$0; testLogging.events 'passed', 'failed'");
        var command = BuildTool.GRADLE_PLUGIN.command(List.of("SeedsTest"), Map.of("explain", "0"), false);

        assertThat(project.run(command + " --quiet -Dfirst=1")).containsOnlyOnce("reproduce: ").contains("-Dfirst=1");
        assertThat(project.run(command + " -Dsecond=2")).containsOnlyOnce("reproduce: ")
                .contains("Reusing configuration cache", "-Dsecond=2").doesNotContain("-Dfirst");
        assertThat(project.run(command + " --info")).containsOnlyOnce("Full report: ");
    }

    private void checkReports(UserProject project, Build search) throws Exception {
        var reports =
                search.output().lines().filter(line -> line.contains("Full report: ")).map(String::strip).toList();
        softly.assertThat(reports).as("the reports in %s", search.log()).doesNotHaveDuplicates();
        search.results().keySet().forEach(test -> softly.assertThat(reports).as("the report of %s", test)
                .anyMatch(line -> line.contains("." + test)));
        softly.assertThat(
                Pattern.compile("reproduce: .*\n(.*)").matcher(search.output()).results().map(match -> match.group(1)))
                .as("the line after each command").isNotEmpty().allMatch(line -> line.contains("shop.db=VALUE"));
        // The private file of JVM options is what lets the fast replay run without the build tool.
        softly.assertThat(project.run(
                "grep -rl --exclude='*.options' " + BuildTool.PASSWORD + " search.log before.json corpus */detsim"))
                .as("files with the password").isEmpty();
    }

    private static Map<Path, String> reportFiles(Build search) {
        var files = new TreeMap<Path, String>();
        REPORT_FILE.matcher(search.output()).results().map(match -> Path.of(match.group(1)))
                .forEach(file -> files.put(file, Repository.text(file)));
        return files;
    }

    private void replay(UserProject project, BuildTool tool, Searches searches, Build search, boolean fails)
            throws Exception {
        var stage = fails ? "unchanged-" : "fixed-";
        for (var test : searches.classes) {
            var command = found("reproduce: (.*(?:test=|--tests shop\\.)" + test + ".*)", search.output());
            expect(build(project, stage + test, command, List.of(test)), fails);
        }
        var corpus = build(project, stage + "corpus", searches.command(tool, "", Map.of("corpus", "corpus")),
                searches.classes);
        expect(corpus, fails);
        if (fails) {
            corpus.results().forEach((test, xml) -> softly.assertThat(xml.matches("(?is).*detsim.plan=\\S*corpus/.*"))
                    .as("a plan from the corpus fails %s in %s", test, corpus.log()).isTrue());
        }
        expect(build(project, stage + "prove", searches.command(tool, "#findsTheBug", Map.of("prove", "before.json")),
                searches.classes), fails);
    }

    /** A failure counts only if it is detsim's report on that class, and a pass only if the test has run. */
    private void expect(Build build, boolean fails) {
        softly.assertThat(found("exit status (\\d+)\\s*$", build.output())).as("the exit status in %s", build.log())
                .isEqualTo(fails ? "1" : "0");
        build.results().forEach((test, xml) -> softly.assertThat(outcome(xml)).as("%s in %s", test, build.log())
                .isEqualTo(fails ? "reported" : "passed"));
    }

    private static String outcome(String xml) {
        if (xml.contains("<failure") || xml.contains("<error")) {
            return xml.contains("reproduce: ") ? "reported" : "failed without a report";
        }
        return xml.contains("<testcase name=\"findsTheBug") && !xml.contains("<skipped") ? "passed" : "not run";
    }

    private static Build build(UserProject project, String name, String command, List<String> classes)
            throws Exception {
        var output = project.run("find . -name 'TEST-*.xml' -delete; " + command + "; echo exit status $?");
        var results = new TreeMap<String, String>();
        for (var test : classes) {
            results.put(test, project.run("find . -name TEST-shop." + test + ".xml -exec cat {} +"));
        }
        return new Build(Files.writeString(project.directory().resolve(name + ".log"), output), output, results);
    }
}
