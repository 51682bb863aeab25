package dev.detsim.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A build that knows nothing of detsim runs its tests in worlds as it runs them without, against an installed detsim. */
@Tag("proof")
class ProjectsTest {
    private static final String GOAL = "dev.detsim:detsim-maven-plugin:";
    private static final Path MODULE = Path.of("").toAbsolutePath();
    /** Whether {@code mvn -Pinstall} has just installed this build into Maven's own local repository. */
    private static final boolean IS_INSTALLED = Boolean.getBoolean("installed");
    /** It keeps what Maven has loaded until the next clean build. */
    private static final Path REPOSITORY =
            IS_INSTALLED ? Path.of(System.getProperty("localRepository")) : MODULE.resolve("target/repository");
    @TempDir
    private static Path folder;

    /** In a copy: the modules of this build are in use while it runs. */
    @BeforeAll
    static void install() throws IOException, InterruptedException {
        copy(MODULE.resolve("src/test/projects/shop"), folder.resolve("shop"));
        if (IS_INSTALLED) {
            return;
        }
        copy(MODULE.getParent().getParent(), folder.resolve("detsim"));
        assertThat(
                maven(folder.resolve("detsim"), "-Pinstall", "-Dmaven.javadoc.skip=true", "-Dmaven.source.skip=true"))
                .contains("BUILD SUCCESS");
    }

    private static void copy(Path from, Path to) throws IOException {
        try (var files = Files.walk(from)) {
            files.filter(file -> Stream.of("target", ".git").noneMatch(
                    name -> Stream.of(from.relativize(file).toString().split("/")).anyMatch(name::equals)))
                    .forEach(file -> copyOne(file, to.resolve(from.relativize(file).toString())));
        }
    }

    private static void copyOne(Path file, Path to) {
        try {
            Files.copy(file, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String maven(Path project, String... arguments) throws IOException, InterruptedException {
        var command = Stream.concat(Stream.of(System.getProperty("maven.home") + "/bin/mvn", "-B",
                "-Dmaven.repo.local=" + REPOSITORY), Stream.of(arguments)).toList();
        return run(project, command);
    }

    private static String run(Path project, List<String> command) throws IOException, InterruptedException {
        var output = Files.createTempFile(folder, "maven", ".txt");
        new ProcessBuilder(command).directory(project.toFile()).redirectErrorStream(true)
                .redirectOutput(output.toFile()).start().waitFor();
        return Files.readString(output);
    }

    @Test
    void eachModuleRunsAsItsBuildSays() throws IOException, InterruptedException {
        var shop = folder.resolve("shop");
        var printed = maven(shop, GOAL + "test", "-Ddetsim.seeds=50", "-DargLine=-Dx=1", "--fail-at-end");
        assertThat(printed).contains("Byte Buddy 1.15.4 to 1.17.8, JaCoCo 0.8.12 to 0.8.14")
                .doesNotContainPattern("Upgraded .*JUnit");
        assertThat(Stream.of("GreetingTest", "OldTest", "NewTest", "MockTest", "ReceiptTest")).allSatisfy(
                test -> assertThat(printed).containsPattern("detsim: " + test + ": ran 50 of 50 seeds .* 0 failed"));
        assertThat(printed).doesNotContain("NightlyTest").doesNotContain("Error while instrumenting")
                .doesNotContain("overwritten").containsPattern("AllTest").contains("StockTest: seed ")
                .contains("BUILD FAILURE");
        assertThat(shop.resolve("mocks/target/jacoco.exec")).isNotEmptyFile();
        assertThat(run(shop, List.of("sh", "-c", found("reproduce: (mvn .*)", printed)
                .replaceFirst("mvn", System.getProperty("maven.home") + "/bin/mvn"))))
                .contains("hash " + found("Replay: .*trace hash (\\w+)", printed)).contains("BUILD FAILURE");
    }

    /** The project has Spring Boot and Testcontainers, and does not depend on detsim. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aTestcontainersTestFindsALostUpdateAndPassesOnceItIsFixed() throws IOException, InterruptedException {
        var project = folder.resolve("containers");
        copy(MODULE.resolve("src/test/projects/containers"), project);
        String[] arguments =
                {GOAL + "test", "-Dtest=StockTest", "-Ddetsim.seeds=10", "-Ddetsim.explain=0", "-Ddetsim.races=off"};
        assertThat(maven(project, arguments)).contains("StockTest: seed ", "expected: 3", "BUILD FAILURE");

        var stock = project.resolve("src/main/java/shop/Stock.java");
        Files.writeString(stock,
                Files.readString(stock).replace("where item = ?\", Integer", "where item = ? for update\", Integer"));
        assertThat(maven(project, arguments)).containsPattern("StockTest: ran 10 of 10 seeds .* 0 failed")
                .contains("BUILD SUCCESS");
    }

    @Test
    void faultsOnCallsToWireMockFindADoubleCharge() throws IOException, InterruptedException {
        var project = folder.resolve("stubs");
        copy(MODULE.resolve("src/test/projects/containers"), project);
        String[] arguments = {GOAL + "test", "-Dtest=BillingTest", "-Ddetsim.enumerate=faults,error-replies",
            "-Ddetsim.seeds=1", "-Ddetsim.explain=0", "-Ddetsim.races=off"};
        assertThat(maven(project, arguments)).contains("6 cases, 8 runs: 3 failed", "a stub's reply to Billing.send(",
                "BUILD FAILURE");

        var billing = project.resolve("src/main/java/shop/Billing.java");
        Files.writeString(billing, Files.readString(billing).replace("UUID.randomUUID().toString()", "order"));
        assertThat(maven(project, arguments)).contains("6 cases, 8 runs: all pass", "BUILD SUCCESS");
    }

    @Test
    void testNgIsSimulatedAndABuildWithoutAnySimulationFails() throws IOException, InterruptedException {
        var project = folder.resolve("testng");
        copy(MODULE.resolve("src/test/projects/testng"), project);
        assertThat(maven(project, GOAL + "test", "-Ddetsim.explain=0", "-Ddetsim.races=off")).contains(
                "FeaturesTest: ran 10 of 10 seeds", "Tests run: 10, Failures: 0, Errors: 0, Skipped: 1",
                "29 tests simulated, 1 not simulated", "  cases.SeatTest.isSoldOnce[", "BUILD FAILURE");

        assertThat(maven(project, GOAL + "test", "-Dtest=SeatTest", "-Ddetsim.explain=0", "-Ddetsim.races=off",
                "-Dmaven.test.failure.ignore"))
                .contains("  cases.SeatTest.isSoldOnce[", "BUILD SUCCESS")
                .doesNotContain("-Dmaven.test.failure.ignore");
        assertThat(maven(project, GOAL + "test", "-Dtest=ProcessTest")).contains("0 tests simulated, 1 not simulated",
                "No test was simulated", "BUILD FAILURE");
        assertThat(maven(project, GOAL + "test", "-Dtest=ProcessTest", "-Ddetsim.allowUnsimulated=true"))
                .contains("BUILD SUCCESS");
        assertThat(maven(project, GOAL + "test", "-Dtest=PollutedCase,FactoryCase", "-Ddetsim.hunt=5s")).contains(
                "4 tests simulated, 0 not simulated, 1 failed",
                "depends on test order: it passes alone, but fails after cases.PollutedCase#opens");
    }

    @Test
    void modulesShareABudget() throws IOException, InterruptedException {
        assertThat(maven(folder.resolve("shop"), GOAL + "test", "-Ddetsim.budget=10s", "-Ddetsim.seeds=100000000",
                "-Ddetsim.explain=0"))
                .contains("because its share of detsim.budget").containsOnlyOnce(" not simulated, ");
    }

    @Test
    void integrationTestsRunAlike() throws IOException, InterruptedException {
        assertThat(maven(folder.resolve("shop"), GOAL + "integration-test", "-Ddetsim.seeds=50"))
                .contains("StockIT: seed ").doesNotContain("StockTest").contains("BUILD FAILURE");
    }

    @Test
    void anOldJUnitGetsTheNearestVersionAndOnlyItsOwnFailureIsBlamedOnThat() throws IOException, InterruptedException {
        var project = folder.resolve("upgrades");
        copy(MODULE.resolve("src/test/projects/upgrades"), project);
        assertThat(maven(project, GOAL + "integration-test", "-Ddetsim.seeds=2", "-Ddetsim.races=off")).contains(
                "JUnit 5.9.3 to 5.10.5", "removed -Djava.security.manager=allow", "NameIT: ran 2 of 2 seeds",
                "BUILD SUCCESS");

        String table = maven(project, GOAL + "test", "-Ddetsim.seeds=2", "-Ddetsim.races=off");
        assertThat(table).containsPattern("needsItsOwnJUnit .* caused by an upgrade: JUnit 5.9.3 to 5.10.5")
                .containsPattern("isBroken .* fails on a plain JVM too")
                .containsPattern("needsACollection .* a limit of the simulation").contains("BUILD FAILURE");
    }

    @Test
    void aNameThatNoModuleKnowsFailsTheBuild() throws IOException, InterruptedException {
        assertThat(maven(folder.resolve("shop"), GOAL + "test", "-Dtest=StokTest",
                "-Dsurefire.failIfNoSpecifiedTests=false"))
                .contains("no module has a class that matches [-Dtest=StokTest]").contains("BUILD FAILURE");
    }

    private static String found(String pattern, String text) {
        var matcher = Pattern.compile(pattern).matcher(text);
        assertThat(matcher.find()).as(pattern).isTrue();
        return matcher.group(1);
    }
}
