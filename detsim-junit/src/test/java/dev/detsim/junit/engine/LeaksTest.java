package dev.detsim.junit.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.junit.Shared;
import dev.detsim.tests.junit.Leaks;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;
import org.junit.platform.testkit.engine.Event;

/** The check finds what it is for: each leak that was planted, with the first step that differs. */
@Tag("slow")
class LeaksTest {
    private static final String SIM = "dev.detsim.Sim";
    private static final String FULL_REPORT = "\nFull report: ";
    private static Map<String, String> reports;

    @BeforeAll
    static void check() throws Exception {
        reports = reports(selectMethod(Leaks.class, "realTime"), selectMethod(Leaks.class, "staticCounter"),
                selectMethod(Leaks.class, "identityHashFromOutside"),
                selectMethod(Leaks.class, "processId"), selectMethod(Leaks.class, "raceOfRealThreads"),
                selectMethod(Leaks.class, "realTimeThatIsSlept"), selectMethod(Leaks.class, "onceInAJvm"),
                selectMethod(Leaks.class, "nothing"), selectMethod(Leaks.class, "failsAfterOtherSeeds", SIM),
                selectMethod(Leaks.class, "failsHere"), selectMethod(Leaks.class, "onceEver"),
                selectMethod(Leaks.class, "failsOnceEver"), selectMethod(Leaks.class, "orderOfAHashTable"),
                selectMethod(Leaks.class, "idOfARealThread"), selectMethod(Leaks.class, "fileOutsideOfTheWorld"),
                selectMethod(Leaks.class, "randomDrawnBefore"), selectMethod(Leaks.class, "freeMemory"));
    }

    /** What a check of these simulations says, by their names; nothing of those that pass. */
    static Map<String, String> reports(DiscoverySelector... leaks) throws IOException {
        Files.deleteIfExists(Shared.FILE);
        Shared.HERE.set(true);
        return EngineTestKit.engine("detsim").selectors(leaks)
                .configurationParameters(Map.of("detsim.check", "all", "detsim.parallel", "1")).execute().testEvents()
                .finished().stream()
                .collect(Collectors.toMap(event -> event.getTestDescriptor().getLegacyReportingName(),
                        LeaksTest::report));
    }

    private static String report(Event finished) {
        return finished.getRequiredPayload(TestExecutionResult.class).getThrowable().map(Throwable::toString)
                .orElse("");
    }

    @ParameterizedTest
    @ValueSource(strings = {"realTime", "staticCounter", "identityHashFromOutside", "processId",
        "raceOfRealThreads", "orderOfAHashTable", "idOfARealThread", "fileOutsideOfTheWorld", "randomDrawnBefore",
        "freeMemory"})
    void bothValuesAndBothStacks(String leak) {
        assertHasBoth(reports, leak);
    }

    static void assertHasBoth(Map<String, String> reports, String leak) {
        assertThat(reports.get(leak + "()")).matches("""
                (?s)seed \\d is NOT DETERMINISTIC: its replay in a forked JVM diverged\\..*
                First difference: step [\\d,]+, trace entry [\\d,]+
                  in this JVM, after other seeds:
                      step .* DISK \\d+ bytes "(leaked .*)"
                        at .*Leaks\\.%1$s\\(Leaks\\.java:.*
                  in a JVM with -XX:\\+UseSerialGC -XX:TieredStopAtLevel=1 under load, after other seeds:
                      step .* DISK \\d+ bytes "(?!\\1)leaked .*"
                        at .*Leaks\\.%1$s\\(Leaks\\.java:.*
                Repeat the check: .*-Ddetsim\\.check=all.*""".formatted(leak));
    }

    @Test
    void whatDiffersFirstMayBeWhenAThreadGoesOn() {
        assertThat(reports.get("realTimeThatIsSlept()")).containsPattern("""
                (?s)First difference: .*
                  in this JVM, after other seeds:
                      step .*  STEP was scheduled \\(thread number, time in ns\\): .*
                        at .*Leaks\\.realTimeThatIsSlept\\(Leaks\\.java:""");
    }

    @Test
    void whatHappensOnceInAJvmIsFoundInAFreshOne() {
        assertThat(reports.get("onceInAJvm()")).containsPattern("""
                (?s)  in a fresh JVM:
                      step .* DISK \\d+ bytes "leaked true".*
                  in this JVM, after other seeds:
                      step .* DISK \\d+ bytes "leaked false".*""");
    }

    @Test
    void differenceThatNeverRecursIsNamedByTheCheck() {
        assertThat(reports.get("onceEver()")).containsPattern("""
                (?s)First difference: step \\d+, trace entry \\d+
                  in this sweep:
                      step \\d+  thread number \\d+  DISK \\(value and stack unknown: .*
                      step .* DISK \\d+ bytes "leaked false"
                        at .*Leaks\\.onceEver\\(Leaks\\.java:""");
    }

    @Test
    void failureThatNeverRecursHasItsFirstDifferenceNamed() {
        var console = reports.get("failsOnceEver()");
        assertThat(console).containsSubsequence("DOES NOT REPRODUCE: ", "\nFirst difference: step ", FULL_REPORT);
        var file = Path.of(console.substring(console.indexOf(FULL_REPORT) + FULL_REPORT.length()));
        assertThat(file).content(StandardCharsets.UTF_8).containsPattern("""
                (?s)DOES NOT REPRODUCE: .*
                First difference: step \\d+, trace entry \\d+
                  in the first run:
                      step \\d+  thread number \\d+  OUTPUT \\(value and stack unknown: .*
                  in the second run:
                      step .*Leaks\\.failsOnceEver\\(Leaks\\.java:""");
    }

    @Test
    void nothingIsFoundWhereNothingIs() {
        assertThat(reports.get("nothing()")).isEmpty();
    }

    @Test
    void failureThatComesFromOtherSeedsDoesNotReproduceInAFreshJvm() {
        assertThat(reports.get("failsAfterOtherSeeds(Sim)")).containsPattern("""
                (?s)DOES NOT REPRODUCE: seed \\d+ diverged when it was replayed in a fresh JVM\\..*
                  replay: +step .*: the test passed
                First difference: step .*
                  in this JVM, after other seeds:
                      step .* DISK \\d+ bytes "before \\d+"
                .*
                  in a fresh JVM:
                      step .* DISK \\d+ bytes "before 0"
                .*
                Timeline of the run that failed \\(causal chain, in virtual time\\):
                .* main  write \\d+ bytes to before \\(size now .*""");
    }

    @Test
    void whatFailsInOneJvmOnlyIsToldAsItHappenedThere() {
        assertThat(reports.get("failsHere()")).containsPattern("""
                (?s)DOES NOT REPRODUCE: .*
                  replay: +step .*: the test passed
                .*
                The failure repeats in the JVM of the sweep.*
                Interleaving of the run that failed \\(causal chain, in virtual time\\):
                .* main  prints: it speaks.*""");
    }
}
