package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.LongTest;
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
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows bugs through real builds: the reproduce command, the corpus and {@code detsim.prove} fail until the source is fixed, and then
 * pass. A failed pair of a tool and searches keeps its project, with the output of each build.
 */
class BugLifecycleTest {
    private static final Pattern REPORT_FILE =
            Pattern.compile("(?:Fast replay|Twin plans|Trace viewer|Full report): \"?([^\"\\s]+)");

    /** Searches that share a build, with the test classes in which they find a bug. */
    @SuppressWarnings("ImmutableEnumChecker")
    enum Searches {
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

        String command(BuildTool tool, List<String> selected, String method, Map<String, String> given) {
            var all = new TreeMap<>(given);
            if (hasPlainTests()) {
                all.put("all", "true");
            }
            var tests = Stream.concat(selected.stream().map(name -> name + method),
                    Stream.of("SaleTest").filter(_ -> this == ORDER));
            return tool.command(tests.toList(), all, hasPlainTests());
        }
    }

    /** The console output of a build, and JUnit's XML report for each class that has a bug. */
    private record Build(Path log, String output, Map<String, String> results) {
    }

    private final SoftAssertions softly = new SoftAssertions();

    /** Returns all pairs, or those that an option such as {@code -Dlifecycles=failsafe/order,gradle_plugin/plain} selects. */
    static Stream<String> cells() {
        var cells = System.getProperty("lifecycles", "all").toUpperCase(Locale.ROOT);
        return !cells.equals("ALL") ? Stream.of(cells.split(",", -1))
                : Stream.of(BuildTool.values())
                        .flatMap(tool -> Stream.of(Searches.values()).map(searches -> tool + "/" + searches));
    }

    @BeforeAll
    static void install() throws IOException {
        UserProject.installDetsim();
        UserProject.installPlugins();
    }

    /**
     * Checks what depends on the build tool: each of the three replays reaches the tests once. {@code ReproduceCommandTest} and {@code
     * SavedFailureTest} check the rest for each search, without a build tool. Only the long form has Failsafe, and Gradle without the plugin.
     */
    @ParameterizedTest
    @CsvSource({"SUREFIRE, ANNOTATIONS, FaultsTest", "MAVEN_PLUGIN, ORDER, OrderTest",
        "GRADLE_PLUGIN, OPTIONS, FaultOptionTest"})
    void eachReplayWorksWithEachTool(BuildTool tool, Searches searches, String test,
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws Exception {
        var project = tool.create(directory, searches.hasPlainTests());
        var search = search(project, tool, searches);
        var files = reportFiles(search);

        expect(reproduce(project, "unchanged-", search, test), true);
        expectFailureFromCorpus(build(project, "unchanged-corpus",
                searches.command(tool, List.of(test), "", Map.of("corpus", "corpus")), List.of(test)));
        checkFastReplay(project, search, files);

        fix(project);
        var proof = build(project, "fixed-prove", searches.command(tool, searches.classes, "#findsTheBug",
                Map.of("prove", "before.json", "corpus", "corpus")), searches.classes);
        expect(proof, false);
        // Without the plugin, Gradle shows what a test prints only in its XML report.
        softly.assertThat(proof.output() + proof.results()).as("the proof").contains("now pass");
        softly.assertAll();
    }

    @LongTest(quickForm = "eachReplayWorksWithEachTool")
    @ParameterizedTest
    @MethodSource("cells")
    void everyReplayFailsUntilTheBugIsFixed(String cell, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
            throws Exception {
        var tool = BuildTool.valueOf(found("(.*)/", cell));
        var searches = Searches.valueOf(found("/(.*)", cell));
        var project = tool.create(directory, searches.hasPlainTests());
        var search = search(project, tool, searches);
        var files = reportFiles(search);

        replay(project, tool, searches, search, true);
        checkFastReplay(project, search, files);

        fix(project);
        replay(project, tool, searches, search, false);
        softly.assertAll();
    }

    @Test
    void theGradlePluginShowsTheReportWhateverTheLoggingAndTheCache(@TempDir Path directory) throws Exception {
        var project = BuildTool.GRADLE_PLUGIN.create(directory, false);
        assumeTrue(BuildShell.has("gradle"), "gradle is not on the PATH");
        project.edit("build.gradle", "useJUnitPlatform\\(\\)", "$0; testLogging.events 'passed', 'failed'");
        var command = BuildTool.GRADLE_PLUGIN.command(List.of("SeedsTest"), Map.of("explain", "0"), false);

        assertThat(project.run(command + " --quiet -Dfirst=1")).containsOnlyOnce("Fingerprint: ").contains("-Dfirst=1");
        assertThat(project.run(command + " -Dsecond=2")).containsOnlyOnce("Fingerprint: ")
                .contains("Reusing configuration cache", "-Dsecond=2").doesNotContain("-Dfirst");
        assertThat(project.run(command + " --info")).containsOnlyOnce("Full report: ");
    }

    private Build search(UserProject project, BuildTool tool, Searches searches) throws Exception {
        assumeTrue(!tool.isGradle() || BuildShell.has("gradle"), "gradle is not on the PATH");
        var options = new TreeMap<>(searches.options);
        options.putAll(Map.of("corpus", "corpus", "report", "before.json"));
        var search = build(project, "search", searches.command(tool, searches.classes, "#findsTheBug", options),
                searches.classes);
        expect(search, true);
        checkReports(project, search);
        return search;
    }

    private static void fix(UserProject project) throws IOException {
        project.edit("src/main/java/shop/Shop.java", "\\S.* // fix: ", "");
    }

    /** Also checks that no replay has overwritten the files of the search. */
    private void checkFastReplay(UserProject project, Build search, Map<Path, String> files) throws Exception {
        softly.assertThat(project.run(found("Fast replay: (.*)", search.output()))).as("the fast replay")
                .contains("reproduce: ", "sign=", "shop.db=VALUE")
                .doesNotContain(files.keySet().stream().map(file -> file + "\n").toList());
        files.forEach((file, text) -> softly.assertThat(Repository.text(file).equals(text)).as("%s is unchanged", file)
                .isTrue());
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
        namedIn(search.output())
                .flatMap(file -> file.toString().endsWith(".txt")
                        ? Stream.concat(Stream.of(file), namedIn(Repository.text(file))) : Stream.of(file))
                .forEach(file -> files.put(file, Repository.text(file)));
        return files;
    }

    private static Stream<Path> namedIn(String report) {
        return REPORT_FILE.matcher(report).results().map(match -> Path.of(match.group(1)));
    }

    private void replay(UserProject project, BuildTool tool, Searches searches, Build search, boolean fails)
            throws Exception {
        var stage = fails ? "unchanged-" : "fixed-";
        for (var test : searches.classes) {
            expect(reproduce(project, stage, search, test), fails);
        }
        var corpus = build(project, stage + "corpus",
                searches.command(tool, searches.classes, "", Map.of("corpus", "corpus")), searches.classes);
        if (fails) {
            expectFailureFromCorpus(corpus);
        } else {
            expect(corpus, false);
        }
        expect(build(project, stage + "prove",
                searches.command(tool, searches.classes, "#findsTheBug", Map.of("prove", "before.json")),
                searches.classes), fails);
    }

    private static Build reproduce(UserProject project, String stage, Build search, String test) throws Exception {
        var command = found("reproduce: (.*(?:test=|--tests shop\\.)" + test + ".*)", search.output());
        return build(project, stage + test, command, List.of(test));
    }

    private void expectFailureFromCorpus(Build corpus) {
        expect(corpus, true);
        corpus.results().forEach((test, xml) -> softly.assertThat(xml.matches("(?is).*detsim.plan=\\S*corpus/.*"))
                .as("a plan from the corpus fails %s in %s", test, corpus.log()).isTrue());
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
