package dev.detsim.gradle;

import static dev.detsim.tests.jvm.ProcessResult.foundAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.detsim.tests.jvm.BuildShell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Real builds of a shop whose projects are on Java 17 and 25, on JUnit 4, 5 and 6, in Java and Kotlin, with build files in both languages
 * and both of Gradle's caches. The property {@code gradles} names other Gradles than that on the path: their files, with commas between.
 */
@Tag("slow")
class GradleBuildsTest {
    private static final Path MODULE = Path.of("").toAbsolutePath();
    /** Whether {@code mvn -Pinstall} has just installed this build into Maven's own local repository. */
    private static final boolean IS_INSTALLED = Boolean.getBoolean("installed");
    private static final Path REPOSITORY = Path
            .of(System.getProperty(IS_INSTALLED ? "localRepository" : "repository", "target/repository"))
            .toAbsolutePath();
    private static final String WITH_INIT_SCRIPT =
            "DETSIM_SEEDS=2 DETSIM_RACES=off ./gradlew -I '" + MODULE.resolve("detsim.init.gradle") + "' ";
    private static final Pattern COMMAND = Pattern.compile("reproduce: (.*)");
    private static final Pattern HASH = Pattern.compile("Replay: .*(trace hash \\w{16})\\)");

    static Stream<String> gradles() {
        return Stream.of(System.getProperty("gradles", "gradle").split(","));
    }

    /** As users do it, in a local repository of its own. It builds a copy, because other modules are being tested meanwhile. */
    @BeforeAll
    static void installDetsim(@TempDir Path copy) throws IOException, InterruptedException {
        assumeTrue(System.getProperty("gradles") != null || BuildShell.has("gradle"),
                "No Gradle was tried: none is on the path, and -Dgradles=… names none.");
        if (IS_INSTALLED) {
            return;
        }
        assertThat(new BuildShell(MODULE.getParent().getParent())
                .run("tar -c --exclude=target --exclude=.git . | tar -x -C '" + copy + "' && cd '" + copy + "'"
                        + " && mvn -B -Pinstall -Dmaven.javadoc.skip=true '-Dmaven.repo.local=" + REPOSITORY + "'"))
                .contains("BUILD SUCCESS");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void runsTestsInWorldsAndLeavesThemAsTheyAre(String gradle, @TempDir Path folder) throws Exception {
        var shop = new BuildShell(copy("shop", folder, gradle));

        // On its own JDK and JUnit; simulations run where the JDK allows it.
        assertThat(shop.run("./gradlew test")).contains("BUILD SUCCESSFUL")
                .contains("OrdersTest.aMinuteTakesNoTime: ran 3 of 3 seeds");
        assertThat(Files.readString(folder.resolve("core/build/test-results/test/TEST-com.example.shop.StockTest.xml")))
                .contains("StockTest on 17 with JUnit 5.14.1");

        // The environment is an input, also of a build whose configuration is known; the command runs as it is printed.
        var found = shop.run("DETSIM_ALL=true ./gradlew test --continue");
        assertThat(found).contains("Reusing configuration cache", "OrdersTest > twoCustomersAtOnce() FAILED");
        var command = first(COMMAND, found);
        assertThat(command).contains("./gradlew :orders:test ", "com.example.shop.OrdersTest");
        assertThat(shop.run(command)).contains(first(HASH, found));

        // All tests in worlds, those for Java 17 and older JUnits, too.
        assertThat(shop.run("DETSIM_SEEDS=100 DETSIM_OUTPUT=plain ./gradlew detsimTest --continue"))
                .contains("./gradlew :core:detsimTest --rerun --tests com.example.shop.StockTest",
                        "StockTest on 25 with JUnit 5.14.1")
                .contains("OldTest: ran 100 of 100 seeds", "BasketTest: ran 100 of 100 seeds")
                .doesNotContain("succeedsNever");

        assertThat(shop.run("./gradlew test")).contains("BUILD SUCCESSFUL", "Task :orders:test FROM-CACHE");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void noTestOfAnotherFrameworkIsDroppedInSilence(String gradle, @TempDir Path folder) throws Exception {
        var build = new BuildShell(copy("frameworks", folder, gradle));
        var output =
                build.run("./gradlew test :java17:detsimTest :testng:detsimTest :testnglistener:detsimTest"
                        + " :testngsuite:detsimTest --continue");
        for (var task : List.of("transitive/test", "old/test", "runtime/test", "files/test", "sourceset/test",
                "testng/test", "testng/detsimTest", "testnglistener/detsimTest", "java17/detsimTest")) {
            assertThat(folder.resolve(task.replace("/", "/build/test-results/")).resolve("TEST-OldTest.xml")).as(output)
                    .content().contains("this test has run");
        }
        assertThat(output).doesNotContain(":none:test FAILED").contains(
                "[:late:test] uses the JUnit Platform and has JUnit 4",
                "[:testng:test] does not use the JUnit Platform",
                "[:testngsuite:detsimTest] cannot simulate the TestNG tests", ":testngsuite:detsimTest FAILED",
                "[:testngsuite:test] does not run the kept plans", "detsim: OldTest: seed 0 failed");
        assertThat(folder.resolve("testnglistener/build/test-results/detsimTest/TEST-OldTest.xml")).content()
                .contains("the listener has run");
        assertThat(build.run("./gradlew :testngsuite:detsimTest -Ddetsim.allowUnsimulated=true"))
                .contains("run them with the task test", "BUILD SUCCESSFUL");
        assertThat(build.run("./gradlew :none:test -Ddetsim.sedes=2 -Pdetsim.races=fail"))
                .contains("did you mean detsim.seeds?", "write -Ddetsim.races", "BUILD FAILED");
        Path simulated = folder.resolve("testng/build/test-results/detsimTest");
        assertThat(simulated.resolve("TEST-NewTest.xml")).as(output).exists();
        assertThat(simulated.resolve("TEST-GroupedTest.xml")).content().contains("isIncluded")
                .doesNotContain("the groups were ignored");
        assertThat(folder.resolve("none/build/test-results/test/TEST-NewTest.xml")).exists();
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void theSettingsOfTestApplyAndOtherToolchainsAreNotNeeded(String gradle, @TempDir Path folder) throws Exception {
        var build = new BuildShell(copy("settings", folder, gradle));

        assertThat(build.run("./gradlew :configured:test :configured:detsimTest")).contains("BUILD SUCCESSFUL",
                "SettingsTest.countsSeeds: ran 3 of 3 seeds", "OwnCheck.showsItsSettings: ran 3 of 3 seeds",
                "SettingsTest: complete after seed 0");
        Path simulated = folder.resolve("configured/build/test-results/detsimTest");
        assertThat(simulated.toFile().list()).containsExactlyInAnyOrder("binary", "TEST-SettingsTest.xml",
                "TEST-OwnCheck.xml");
        assertThat(simulated.resolve("TEST-OwnCheck.xml")).content().contains("showsItsSettings")
                .doesNotContain("atNight", "withoutSimulation");
        assertThat(folder.resolve("configured/src/large.txt")).content().contains("red own", "java.net=", "java.text=",
                "-Xmx600m");
        assertThat(simulated.resolveSibling("test").toFile().list()).contains("TEST-SlowCheck.xml")
                .doesNotContain("TEST-ManualCheck.xml");
        var budgeted = build.run("DETSIM_SEEDS=2 DETSIM_BUDGET=10m ./gradlew :configured:test");
        assertThat(budgeted).contains("ran 2 of 2 seeds");
        // With a budget, the first seed, which is the slowest, runs before Gradle hears of the test.
        var results = Files.readString(folder.resolve("configured/build/test-results/test/TEST-SettingsTest.xml"));
        assertThat(Double.parseDouble(first(Pattern.compile("name=\"countsSeeds.*time=\"([\\d.]+)"), results)))
                .isGreaterThan(Double.parseDouble(first(Pattern.compile(" in ([\\d.]+) s, 0 failed"), budgeted)) / 2);
        assertThat(build.run("./gradlew :configured:test")).doesNotContain("ran 2 of 2 seeds");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void theCorpusAndTheOptionsOfTheBuildFileAreInputs(String gradle, @TempDir Path folder) throws Exception {
        var build = new BuildShell(copy("inputs", folder, gradle));
        assertThat(build.run("./gradlew test")).contains("seed 0 passed");
        assertThat(build.run("./gradlew test")).contains("Task :test UP-TO-DATE");

        var plan = Files.writeString(Files.createDirectory(folder.resolve("plans")).resolve("bug.txt"), "seed 7\n");
        assertThat(build.run("./gradlew test")).contains("Reusing configuration cache", "BUILD FAILED");
        Files.delete(plan);
        assertThat(build.run("./gradlew test")).contains("BUILD SUCCESSFUL");

        var base = Pattern.compile("the random base seed is (\\d+)");
        assertThat(first(base, build.run("./gradlew test -Pbase=random")))
                .isNotEqualTo(first(base, build.run("./gradlew test -Pbase=random")));

        // An input of test is one of detsimTest too, with the task that produces it.
        assertThat(build.run("./gradlew detsimTest")).containsSubsequence("Task :fixture", "seed 0 passed");
        assertThat(build.run("./gradlew detsimTest")).contains("Task :detsimTest UP-TO-DATE");
        assertThat(build.run("./gradlew detsimTest -Pfixture=second")).contains("seed 0 passed");

        // This comes last, because it saves its plan in the corpus.
        assertThat(build.run("./gradlew test -Pbase=7")).contains("BUILD FAILED", "the bug");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    @EnabledOnOs(OS.LINUX)
    void aContainerGetsItsModule(String gradle, @TempDir Path folder) throws Exception {
        assertThat(new BuildShell(copy("containers", folder, gradle))
                .run("DETSIM_SEEDS=2 DETSIM_RACES=off ./gradlew detsimTest"))
                .contains("DatabaseTest: ran 2 of 2 seeds", "BUILD SUCCESSFUL");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void theInitScriptRunsAnUneditedBuildAndAnUpgradeIsBlamed(String gradle, @TempDir Path folder) throws Exception {
        var output = new BuildShell(copy("unedited", folder, gradle)).run(WITH_INIT_SCRIPT + "detsimTest");

        assertThat(output).contains("Byte Buddy 1.15.11 to 1.17.8", "JUnit 5.9.3 to 5.10.5", "JaCoCo 0.8.12 to 0.8.14")
                .containsPattern("MockTest: ran 2 of 2 seeds .* 0 failed")
                .containsPattern("SecurityTest +it fails after an upgrade \\(JDK 17 to 25, removed ")
                .containsPattern("isBroken .* fails on a plain JVM too").contains("1 not simulated, 1 failed")
                .doesNotContain("Error while instrumenting");
        assertThat(first(COMMAND, output)).contains("--init-script ", "detsim.init.gradle");
    }

    @ParameterizedTest
    @MethodSource("gradles")
    void aBuildWithStrictDependencyRulesIsConfiguredOnDemand(String gradle, @TempDir Path folder) throws Exception {
        var output = new BuildShell(copy("rules", folder, gradle))
                .run(WITH_INIT_SCRIPT + ":enforced:detsimTest :reproducible:detsimTest");

        assertThat(output).contains("BUILD SUCCESSFUL")
                .containsPattern("(?s)(VersionTest: complete after seed 0.*){2}");
    }

    /** Each test of the table prints the settings that it sees. */
    @ParameterizedTest
    @MethodSource("gradles")
    void eachProjectRunsAsInThePlainBuildOrItsIgnoredSettingsAreNamed(String gradle, @TempDir Path folder)
            throws Exception {
        var build = new BuildShell(copy("parameters", folder, gradle));
        String command = "INHERITED=yes DETSIM_SEEDS=1 DETSIM_RACES=off DETSIM_EXPLAIN=0 DETSIM_OUTPUT=plain"
                + " ./gradlew --continue '-Psources="
                + MODULE.resolveSibling("detsim-maven-plugin/src/test/projects/parameters/sources") + "' ";
        String plain = build.run(command + "test");
        String simulated = build.run(command + "detsimTest");

        var softly = new SoftAssertions();
        for (String row : Files.readAllLines(folder.resolve("rows.txt")).stream().skip(1).toList()) {
            String[] cells = row.split(" *\\| *", -1);
            String name = cells[0];
            // These ignored settings have a visible effect, so only the names of the tests are compared.
            String seen = "seen " + name + (name.matches("modular|actions") ? " (\\S+)" : " (.*);");
            softly.assertThat(foundAll(seen, simulated)).as(name).isNotEmpty();
            softly.assertThat(foundAll(seen, plain)).as(name)
                    .isEqualTo(name.equals("disabled") ? List.of() : foundAll(seen, simulated));
            softly.assertThat(
                    String.join("", foundAll(name + ":detsimTest. ignores these settings of .*: .(.*).", simulated)))
                    .as(name).isEqualTo(cells[3]);
        }
        softly.assertThat(foundAll("(\\w+):detsimTest. .* not those of .integrationTest.", simulated))
                .containsExactly("disabled");
        softly.assertThat(foundAll("Task :(\\w+):\\w+ FAILED", simulated)).containsExactly("fails")
                .isEqualTo(foundAll("Task :(\\w+):\\w+ FAILED", plain));
        softly.assertAll();
    }

    private static String first(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().orElseThrow(() -> new AssertionError(text)).group(1);
    }

    /** With a wrapper, and detsim from the repository above. */
    private static Path copy(String build, Path folder, String gradle) throws IOException {
        var source = MODULE.resolve("src/test/projects").resolve(build);
        try (var files = Files.walk(source)) {
            for (var file : files.filter(Files::isRegularFile).toList()) {
                var copy = folder.resolve(source.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
        var wrapper =
                "#!/bin/sh\nexec '%s' --console=plain '-Dmaven.repo.local=%s' \"$@\"\n".formatted(gradle, REPOSITORY);
        Files.writeString(folder.resolve("gradlew"), wrapper);
        assertThat(folder.resolve("gradlew").toFile().setExecutable(true)).isTrue();
        return folder;
    }
}
