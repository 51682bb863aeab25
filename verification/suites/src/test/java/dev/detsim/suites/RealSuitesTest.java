package dev.detsim.suites;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.tests.LongTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests of other projects come to the verdicts of a plain JVM in worlds, too, but for one in a hundred. */
class RealSuitesTest {
    private static final Path TABLE = Path.of("target", "suites.md");

    /** What became of a suite. */
    private record Outcome(List<String> verdicts, Duration time) {
    }

    /** All, or those that {@code -Dsuites=commons-dbcp2} names. */
    static Stream<RealSuite> suites() {
        var named = System.getProperty("suites");
        return RealSuite.ALL.stream()
                .filter(suite -> named == null || List.of(named.split(",")).contains(suite.name()));
    }

    /** No third-party test runs on a plain JVM here, where it could contact other hosts. All of these pass there. */
    @ParameterizedTest
    @CsvSource({"commons-lang3, .*", "curator-recipes, .*SemaphoreMutex"})
    void passesInWorldsExceptForKnownBugs(String name, String classes) throws Exception {
        var types = RealSuite.ALL.stream().filter(suite -> suite.name().equals(name)).findFirst().orElseThrow().types()
                .stream().filter(type -> type.matches(classes)).toList();
        var options = Stream.concat(SuiteJvm.IN_WORLDS.stream(), Stream.of("-Ddetsim.explain=0", "-Ddetsim.races=off"));

        assertThat(SuiteJvm.verdicts(types, options.toList())).hasSizeGreaterThan(5)
                .allMatch(verdict -> verdict.startsWith("SUCCESSFUL ") || verdict.startsWith(SuiteJvm.KNOWN_BUG));
    }

    @Test
    void onlyTheConfirmedTestIsAKnownBug() {
        String test = "[class:recipes.locks.TestInterProcessSemaphoreMutex]/[method:testKilledSession()]";
        String report = """
                seed 0 failed: org.opentest4j.AssertionFailedError: expected: <true> but was: <false>
                  at recipes.locks.TestInterProcessMutexBase.testKilledSession(TestInterProcessMutexBase.java:172)
                """;

        assertThat(RealSuite.isKnownBug(test, report)).isTrue();
        assertThat(List.of(test.replace("Semaphore", ""), test.replace("KilledSession", "Reentrant")))
                .noneMatch(other -> RealSuite.isKnownBug(other, report));
        assertThat(List.of(report.replace("172", "168"), "seed 0 failed: deadlock\n" + report))
                .noneMatch(other -> RealSuite.isKnownBug(test, other));
    }

    @LongTest(quickForm = "passesInWorldsExceptForKnownBugs")
    @ParameterizedTest
    @MethodSource("suites")
    void hasTheVerdictsOfAPlainJvm(RealSuite suite) throws Exception {
        var plain = run(suite, List.of());
        var worlds = run(suite, SuiteJvm.IN_WORLDS);
        var others = new TreeSet<>(worlds.verdicts());
        plain.verdicts().forEach(others::remove);
        write("| %s | %d | %d | %d s | %d s |".formatted(suite, plain.verdicts().size(), others.size(),
                plain.time().toSeconds(), worlds.time().toSeconds()), others);
        assertThat(worlds.verdicts()).hasSameSizeAs(plain.verdicts());
        if (suite.isFlakyInRealTime()) {
            assertThat(worlds.verdicts()).allMatch(verdict -> verdict.startsWith("SUCCESSFUL "));
        } else {
            assertThat(others).filteredOn(verdict -> !verdict.startsWith(SuiteJvm.KNOWN_BUG))
                    .hasSizeLessThanOrEqualTo(plain.verdicts().size() / 100);
        }
    }

    /** In a JVM that has run nothing before. */
    private static Outcome run(RealSuite suite, List<String> options) throws IOException, InterruptedException {
        var begin = System.nanoTime();
        var verdicts = SuiteJvm.verdicts(suite.types(), options);
        return new Outcome(verdicts, Duration.ofNanos(System.nanoTime() - begin));
    }

    private static void write(String row, Iterable<String> others) throws IOException {
        Files.write(TABLE, List.of(row), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        Files.write(TABLE, others, StandardOpenOption.APPEND);
    }
}
