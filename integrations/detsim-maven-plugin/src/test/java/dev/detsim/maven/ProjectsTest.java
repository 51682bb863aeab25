package dev.detsim.maven;

import static dev.detsim.maven.MavenBuilds.GOAL;
import static dev.detsim.tests.jvm.ProcessResult.found;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A build that knows nothing of detsim runs its tests in worlds as it runs them without, against an installed detsim. */
@Tag("slow")
class ProjectsTest {
    private static MavenBuilds untuned;
    private static MavenBuilds builds;
    private static Path shop;

    @BeforeAll
    static void install(@TempDir Path folder) throws IOException, InterruptedException {
        untuned = MavenBuilds.in(folder);
        builds = untuned.withC1();
        shop = builds.project("shop");
    }

    /** The project has Spring Boot and Testcontainers, and does not depend on detsim. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aTestcontainersTestFindsALostUpdateAndPassesOnceItIsFixed() throws IOException, InterruptedException {
        var project = builds.project("containers");
        String[] arguments =
                {GOAL + "test", "-Dtest=StockTest", "-Ddetsim.seeds=10", "-Ddetsim.explain=0", "-Ddetsim.races=off"};
        assertThat(builds.maven(project, arguments)).contains("StockTest: seed ", "expected: 3", "BUILD FAILURE");

        var stock = project.resolve("src/main/java/shop/Stock.java");
        Files.writeString(stock,
                Files.readString(stock).replace("where item = ?\", Integer", "where item = ? for update\", Integer"));
        assertThat(builds.maven(project, arguments)).containsPattern("StockTest: ran 10 of 10 seeds .* 0 failed")
                .contains("BUILD SUCCESS");
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void theSearchOfErrorHandlingFindsATransactionThatStaysOpen() throws IOException, InterruptedException {
        assertThat(builds.maven(builds.project("containers"), GOAL + "test", "-Dtest=SalesTest",
                "-Ddetsim.enumerate=error-handling",
                "-Ddetsim.seeds=1", "-Ddetsim.explain=0", "-Ddetsim.races=off")).contains("1 failure and 4 notices",
                        "Sales.sell(Sales.java:10): an operation stays half done",
                        "Sales.sell(Sales.java:11): a write or a request is done twice",
                        "Sales.sell(Sales.java:10): a call never returns after a peer's silence",
                        "Sales.sell(Sales.java:12): a call never returns after a peer's silence",
                        "place:   Sales.sell(Sales.java:9)", "the JDBC connection of a transaction is never closed",
                        "BUILD FAILURE");
    }

    @Test
    void faultsOnCallsToWireMockFindADoubleCharge() throws IOException, InterruptedException {
        var project = builds.project("containers");
        String[] arguments = {GOAL + "test", "-Dtest=BillingTest", "-Ddetsim.enumerate=faults,error-replies",
            "-Ddetsim.seeds=1", "-Ddetsim.explain=0", "-Ddetsim.races=off"};
        assertThat(builds.maven(project, arguments)).contains("7 cases, 9 runs: 4 failed",
                "a stub's reply to Billing.send(",
                "BUILD FAILURE");

        var billing = project.resolve("src/main/java/shop/Billing.java");
        Files.writeString(billing, Files.readString(billing).replace("UUID.randomUUID().toString()", "order"));
        assertThat(builds.maven(project, arguments)).contains("7 cases, 9 runs: all pass", "BUILD SUCCESS");
    }

    @Test
    void testNgIsSimulatedAndABuildWithoutAnySimulationFails() throws IOException, InterruptedException {
        var project = builds.project("testng");
        assertThat(builds.maven(project, GOAL + "test", "-Ddetsim.explain=0", "-Ddetsim.races=off")).contains(
                "FeaturesTest: ran 10 of 10 seeds", "Tests run: 10, Failures: 0, Errors: 0, Skipped: 1",
                "29 tests simulated, 1 not simulated", "  cases.SeatTest.isSoldOnce[", "BUILD FAILURE");

        assertThat(builds.maven(project, GOAL + "test", "-Dtest=SeatTest", "-Ddetsim.explain=0", "-Ddetsim.races=off",
                "-Dmaven.test.failure.ignore"))
                .contains("  cases.SeatTest.isSoldOnce[", "BUILD SUCCESS")
                .doesNotContain("-Dmaven.test.failure.ignore");
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=ProcessTest")).contains(
                "0 tests simulated, 1 not simulated",
                "No test was simulated", "BUILD FAILURE");
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=ProcessTest", "-Ddetsim.allowUnsimulated=true"))
                .contains("BUILD SUCCESS");
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=PollutedCase,FactoryCase", "-Ddetsim.hunt=5s"))
                .contains(
                        "4 tests simulated, 0 not simulated, 1 failed",
                        "depends on test order: it passes alone, but fails after cases.PollutedCase#opens");
    }

    @Test
    void modulesShareABudget() throws IOException, InterruptedException {
        var printed = builds.maven(shop, GOAL + "test", "-Ddetsim.budget=10s", "-Ddetsim.seeds=100000000",
                "-Ddetsim.explain=0");

        assertThat(printed).containsPattern("Seeds within detsim.budget: \\d of 7 sweeps stopped early")
                .containsOnlyOnce(" not simulated, ");
        // The first seed, which is the slowest, runs before Surefire hears of the class.
        assertThat(Double.parseDouble(found("Time elapsed: ([\\d.]+) s -- in shop.MockTest", printed)))
                .isGreaterThan(Double.parseDouble(found("detsim: MockTest: .* in ([\\d.]+) s, 0 failed", printed)) / 2);
    }

    @Test
    void integrationTestsRunAlike() throws IOException, InterruptedException {
        assertThat(untuned.maven(shop, GOAL + "integration-test", "-Ddetsim.seeds=50"))
                .contains("StockIT: seed ").doesNotContain("StockTest").contains("BUILD FAILURE");
    }

    /** The properties {@code forkCount} and {@code jvm} must not take the tests out of their simulation. */
    @Test
    void eachExecutionIsVerifiedOrNamed() throws IOException, InterruptedException {
        var project = builds.project("executions");
        Path ownJava = project.resolve("jdk/bin/java");
        Files.createDirectories(ownJava.getParent());
        Files.writeString(ownJava, "#!/bin/sh\nexit 3\n");
        assertThat(ownJava.toFile().setExecutable(true)).isTrue();
        assertThat(builds.maven(project, GOAL + "test", GOAL + "integration-test", "-Ddetsim.seeds=1",
                "-Ddetsim.races=off",
                "-Ddetsim.allowUnsimulated=true", "-DforkCount=0", "-Djvm=" + ownJava))
                .contains("The execution [last] of maven-surefire-plugin is not simulated",
                        "has integration tests (FirstIT", "run dev.detsim:detsim-maven-plugin:integration-test",
                        "Running LateCheck", "2 tests simulated, 1 not simulated",
                        "There are test failures", "BUILD FAILURE")
                .doesNotContain("forkCount should likely not be 0");
    }

    @Test
    void categoriesAndSuiteFilesSelectTheTestsOfThePlainBuild() throws IOException, InterruptedException {
        var project = builds.project("selections");
        assertThat(builds.maven(project, GOAL + "go-offline")).contains("BUILD SUCCESS");
        assertThat(takeResults(project)).isNotEmpty().allMatch(result -> result.endsWith(" skipped"));

        assertThat(builds.maven(project, "test", "--fail-at-end")).contains("BUILD FAILURE");
        var plain = takeResults(project);
        assertThat(builds.maven(project, "--offline", GOAL + "test", "-Ddetsim.seeds=1", "-Ddetsim.races=off",
                "-Ddetsim.explain=0"))
                .contains("6 tests simulated, 0 not simulated, 1 failed", "[time-out=60000]", "BUILD FAILURE");
        assertThat(takeResults(project)).contains("fails failure").isEqualTo(plain);
    }

    /** Returns each test's name and outcome from Surefire's reports, and deletes them. */
    private static List<String> takeResults(Path project) throws IOException {
        var testCase = Pattern.compile("<testcase name=\"(\\w+)[^>]*>\\s*(?:<(failure|error|skipped))?");
        var results = new ArrayList<String>();
        try (var files = Files.walk(project)) {
            for (Path report : files.filter(file -> file.toString().matches(".*surefire-reports.TEST-.*")).toList()) {
                testCase.matcher(Files.readString(report)).results()
                        .forEach(
                                test -> results.add(test.group(1) + " " + requireNonNullElse(test.group(2), "passed")));
                Files.delete(report);
            }
        }
        return results.stream().sorted().toList();
    }

    @Test
    void skipTestsSkipsWhatTheProjectsOwnFailsafeWouldSkip() throws IOException, InterruptedException {
        assertThat(builds.maven(builds.project("upgrades"), GOAL + "integration-test", "-DskipTests"))
                .contains("Tests are skipped.", "BUILD SUCCESS").doesNotContain("NameIT");
    }

    @Test
    void anOldJUnitGetsTheNearestVersionAndOnlyItsOwnFailureIsBlamedOnThat() throws IOException, InterruptedException {
        var project = builds.project("upgrades");
        assertThat(builds.maven(project, GOAL + "integration-test", "-Ddetsim.seeds=2", "-Ddetsim.races=off")).contains(
                "JUnit 5.9.3 to 5.10.5", "removed -Djava.security.manager=allow", "NameIT: complete after seed 0",
                "BUILD SUCCESS");

        String table = builds.maven(project, GOAL + "test", "-Ddetsim.seeds=2", "-Ddetsim.races=off");
        assertThat(table)
                .containsPattern("needsItsOwnJUnit\\s+(\\[INFO] +)?it fails after an upgrade \\(JUnit 5.9.3 to 5.10.5")
                .containsPattern("isBroken .* fails on a plain JVM too")
                .containsPattern("needsACollection +it needs the garbage collector")
                .contains("2 not simulated, 1 failed", "BUILD FAILURE");
    }

    @Test
    void aFrameworkThatIsTooOldForThePlatformRunsTheTestsThatItsUpgradeBreaks()
            throws IOException, InterruptedException {
        assertThat(builds.maven(builds.project("old-frameworks"), GOAL + "test", "-Ddetsim.seeds=2",
                "-Ddetsim.races=off", "-Ddetsim.explain=0"))
                .containsPattern("comparesMaps\\S* +it fails after an upgrade \\(TestNG 6.9.10 to 6.14.3\\)")
                .containsPattern("needsItsOwnJUnit +it fails after an upgrade \\(JUnit 4.11 to 4.13.2\\)")
                .containsPattern("MapsTest.isBrokenBehindTheUpgrade +2 of 2 seeds")
                .contains("2 not simulated, 1 failed", "There are test failures", "BUILD FAILURE");
    }

    @Test
    void aProofOfOtherTestsAndAMisspelledOptionFailTheBuild() throws IOException, InterruptedException {
        var project = builds.project("testng");
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=SeatTest", "-Ddetsim.explain=0", "-Ddetsim.races=off",
                "-Ddetsim.report=before.json")).contains("A kept plan runs only in detsim's goals", "BUILD FAILURE");
        assertThat(builds.maven(project, GOAL + "test", "-Dtest=FactoryCase", "-Ddetsim.seeds=1", "-Ddetsim.races=off",
                "-Ddetsim.prove=before.json")).contains("detsim.prove has not verified a fix", "cases.SeatTest.",
                        "BUILD FAILURE");
        assertThat(builds.maven(project, GOAL + "test", "-Ddetsim.enumerat=faults"))
                .contains("did you mean detsim.enumerate?", "BUILD FAILURE").doesNotContain("Tests run");
    }

    @Test
    void aNameThatNoModuleKnowsFailsTheBuild() throws IOException, InterruptedException {
        assertThat(builds.maven(shop, GOAL + "test", "-Dtest=StokTest",
                "-Dsurefire.failIfNoSpecifiedTests=false"))
                .contains("no module has a class that matches [-Dtest=StokTest]").contains("BUILD FAILURE");
    }
}
