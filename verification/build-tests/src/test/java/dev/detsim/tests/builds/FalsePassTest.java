package dev.detsim.tests.builds;

import static dev.detsim.tests.jvm.ProcessResult.found;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.docs.Repository;
import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Real builds must not pass if a simulation has failed or has not run. */
class FalsePassTest {
    private static final String GUIDE = "docs/installation.md";
    private static final String FAILED = "BUILD FAILED";
    private static final Pattern DAEMON_LOG = Pattern.compile("daemon-(\\d+)\\.out\\.log");

    @TempDir
    private Path directory;

    @BeforeAll
    static void install() throws IOException {
        UserProject.installDetsim();
    }

    @Test
    void mavenRunsSimulationsWithoutJUnitAndKeepsTheVersionOfOtherProjects() throws Exception {
        var project = UserProject.create(directory, "17", "5.10.5", List.of("versions"));

        var output = project.run("./mvnw test --fail-at-end -Ddetsim.base=random -Ddetsim.explain=0"
                + " -Dsurefire.rerunFailingTestsCount=1");

        assertThat(output).containsPattern("none \\.+ FAILURE").contains("Run 2: ", "api has 1.10.5", "deep has 1.10.5",
                "no test engine runs the JUnit 3, JUnit 4 or TestNG tests of [OldTest]",
                "the test engine [detsim] is excluded from a @Suite");
        assertThat(runs(output)).as(output).hasSize(1);
    }

    @Test
    void surefireReportsAnExcludedEngineButAcceptsASuiteThatHasIt() throws Exception {
        var project = UserProject.create(directory, "17", "5.10.5", List.of("versions"));
        var test = "./mvnw test -pl suite ";

        assertThat(project.run(test + "-Dtest=Simulated -Dsurefire.excludeJUnit5Engines=detsim"))
                .contains("BUILD FAILURE", "the test engine [detsim] is excluded");
        assertThat(project.run(
                test + "-Dtest=Simulated,AllEnginesTest -Dsurefire.includeJUnit5Engines=junit-platform-suite"))
                .contains("BUILD SUCCESS", "seed 0 passed");
    }

    /** All builds share one daemon, which must not make them share a random base. */
    @Test
    void gradleWithoutThePluginRerunsAndRetriesTheSameSeed() throws Exception {
        var project = UserProject.create(directory, "17", "5.13.4", List.of("rerun"));
        assumeTrue(BuildShell.has("gradle"), "gradle is not on the PATH");
        var daemon = " '-Dorg.gradle.daemon.registry.base=%s'".formatted(directory.resolve("daemons"));
        Files.writeString(directory.resolve("gradlew"),
                Files.readString(directory.resolve("gradlew")).replace(" --console=plain",
                        " --console=plain" + daemon));
        try {
            assertThat(project.run("./gradlew test -Pengines")).contains(FAILED,
                    "the test engine [detsim] is excluded");
            assertThat(project.run("DETSIM_SKIP=true ./gradlew test")).contains("BUILD SUCCESSFUL",
                    "skipped 1 simulation,", "Gradle may skip this task");

            Files.writeString(directory.resolve("build.gradle"),
                    found("(?s)(tasks\\.test \\{.*?\n})", Repository.text(GUIDE)),
                    StandardOpenOption.APPEND);
            var plan = Files.createDirectories(directory.resolve("src/test/corpus")).resolve("plan.txt");
            Files.writeString(plan, "seed 7\ntest SeedTest.oldName\n");
            assertThat(project.run("./gradlew test")).contains("BUILD SUCCESSFUL", "plan.txt matches no test")
                    .doesNotContain("Gradle may skip this task");
            Files.writeString(plan, "seed 7\ntest SeedTest.passesOnlySeedZero\n");
            assertThat(project.run("./gradlew clean test")).contains(FAILED, "ran 7 at");

            Files.delete(plan);
            var first = project.run("DETSIM_BASE=random ./gradlew test -Pretry -Ddetsim.corpus=");
            assertThat(first).contains(FAILED, "2 tests completed, 2 failed");
            assertThat(runs(first)).as(first).hasSize(1);
            assertThat(project.run("./gradlew test -Ddetsim.base=random")).contains(FAILED, "AssertionError: ran ")
                    .doesNotContain(found("(ran \\d+ at)", first));
        } finally {
            project.run("./gradlew --stop");
            awaitDaemons(directory.resolve("daemons"));
        }
    }

    /**
     * A daemon still writes to its registry after {@code --stop} has returned, which would race with the deletion of the directory.
     * The timeout is for containers whose first process leaves zombies.
     */
    private static void awaitDaemons(Path registry) throws IOException {
        if (!Files.isDirectory(registry)) {
            return;
        }
        try (var files = Files.walk(registry)) {
            files.map(file -> DAEMON_LOG.matcher(file.getFileName().toString())).filter(Matcher::matches)
                    .flatMap(log -> ProcessHandle.of(Long.parseLong(log.group(1))).stream()).toList()
                    .forEach(daemon -> daemon.onExit().completeOnTimeout(daemon, 30, TimeUnit.SECONDS).join());
        }
    }

    /** Returns the distinct seeds and dates of the failed runs. */
    private static List<String> runs(String output) {
        return Pattern.compile("ran \\d+ at \\d+\\.").matcher(output).results().map(MatchResult::group).distinct()
                .toList();
    }
}
