package dev.detsim.tests.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.core.plan.MainNames;
import dev.detsim.core.plan.PlanSettings;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.plan.RunPlan;
import dev.detsim.core.run.Worlds;
import dev.detsim.core.trace.HandlingOracle;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The search of error handling, on plain tests. {@link OptionPairsTest} combines it with the other options. */
@Tag("slow")
class ErrorHandlingTest {
    private static final String MAIN = "main=" + HandlingPrograms.class.getName();

    @TempDir
    Path home;

    private Build search(String... tests) {
        return Build.of(home, HandlingSamples.class, tests).with("enumerate=error-handling", "seeds=2", "delays=none",
                MAIN);
    }

    /** Returns the summary's line for each finding. */
    static List<String> findings(BuildResult result) {
        return result.console().lines().filter(line -> line.matches("  (failure|notice) .*")).map(String::strip)
                .toList();
    }

    private static Path planOf(BuildResult result) {
        return Path.of(Pattern.compile("detsim\\.plan=(\\S+\\.plan)").matcher(result.console()).results().findFirst()
                .orElseThrow().group(1));
    }

    @ParameterizedTest
    @CsvSource({"listenerEnds, failure, LISTENER, serveUntilError", "listenerSpins, failure, RETRY, serveWithoutPause",
        "retriesForever, failure, RETRY, saveForever", "periodicTaskEnds, failure, THREAD, flushUntilError",
        "writerEnds, failure, THREAD, writeUntilError", "lockStays, failure, LOCK, saveAndKeepLock",
        "socketLeaks, failure, LEAK, askAndLeak", "constructorLeaks, failure, LEAK, Store.<init>",
        "listingCrashes, failure, CRASH, countOrCrash", "readIsIgnored, notice, RESULT, loadOrEmpty",
        "taskLosesItsError, notice, SILENCE, replaceInBackground", "writeIsIgnored, notice, SILENCE, saveQuietly",
        "writerNeverAnswers, notice, HANG, Writer.write"})
    void aBrokenProgramHasOneFinding(String test, String level, HandlingOracle oracle, String method) throws Exception {
        var result = search(test).run();
        assertThat(findings(result)).as(result.console()).singleElement().asString().startsWith(level).contains(method)
                .endsWith(oracle.headline());
        result.expect(HandlingSamples.class.getName() + "." + test,
                level.equals("failure") ? Verdict.FAILED : Verdict.PASSED);
        assertThat(search(test).with("seeds=", "enumerate=", "main=", "all=true", "plan=" + planOf(result)).run()
                .expectStatus(1).output())
                .contains(oracle.headline());
    }

    @ParameterizedTest
    @ValueSource(strings = {"correctExchange", "correctSingleConnection", "correctClient", "correctConstructor",
        "correctLock",
        "correctLogging", "correctResultCode", "correctBoundedRetry", "correctOtherException", "correctListing",
        "correctTask", "correctListener", "correctExpectedException", "correctPeriodicTask", "correctWriter"})
    void aCorrectProgramHasNone(String test) throws Exception {
        assertThat(search(test).run().expectStatus(0).console()).contains("error handling: no finding in")
                .containsPattern("tried (\\d+) of \\1 places? in the main code").doesNotContain("could not be judged");
    }

    @Test
    void aFindingHasAboutTenLines() throws Exception {
        var failure =
                search("listenerEnds").run().failures(HandlingSamples.class.getName() + ".listenerEnds").getFirst();
        assertThat(failure.text("check")).isEqualTo("error handling");
        assertThat(failure.text("report").lines().limit(7).map(String::strip)).satisfiesExactly(
                line -> assertThat(line).isEqualTo(HandlingOracle.LISTENER.headline()),
                line -> assertThat(line).startsWith("place:").contains("serveUntilError"),
                line -> assertThat(line).startsWith("fault:").contains("accept on port", "EMFILE"),
                line -> assertThat(line).startsWith("in ServerSocket.accept at"),
                line -> assertThat(line).startsWith("handled: catch at HandlingPrograms.serveUntilError"),
                line -> assertThat(line).startsWith("after:").contains("its thread has ended"),
                line -> assertThat(line).startsWith("reproduce:"));
    }

    @Test
    void theWorstComesFirstAndEachBugOnce() throws Exception {
        var result = search("writeIsIgnored", "leaksUntilFixedAtGreaterCost", "leaksUntilFixed", "listenerEnds").run();
        assertThat(findings(result)).extracting(line -> line.replaceAll("^\\w+ +\\w+\\.|\\(.*", ""))
                .containsExactly("serveUntilError", "saveUntilFixed", "saveQuietly");
        result.expect(HandlingSamples.class.getName() + ".leaksUntilFixed", Verdict.FAILED);
        assertThat(result.failures(HandlingSamples.class.getName() + ".leaksUntilFixedAtGreaterCost")).isEmpty();
    }

    @Test
    void aNoticeFailsOnRequestAndCanBeIgnored() throws Exception {
        search("writeIsIgnored").with("symptoms=fail").run().expectStatus(1);
        assertThat(findings(search("writeIsIgnored").with("symptoms=fail,-silence").run().expectStatus(0))).isEmpty();
    }

    @Test
    void theBaselineKnowsABugByItsPlaceAndHidesNoOther() throws Exception {
        var entries = search("leaksUntilFixed").withBaseline(List.of()).run().newEntries();
        assertThat(entries).singleElement().asString().startsWith(HandlingPrograms.class.getName() + " :: ");
        assertThat(findings(search("leaksUntilFixedAtGreaterCost").withBaseline(entries).run().expectStatus(0)))
                .isEmpty();
        assertThat(findings(search("leaksUntilFixed", "socketLeaks").withBaseline(entries).run().expectStatus(1)))
                .singleElement().asString().contains("askAndLeak");
    }

    @Test
    void aKeptPlanFailsUntilTheFixIsVerified() throws Exception {
        Path corpus = Files.createDirectory(home.resolve("corpus"));
        var before = search("leaksUntilFixed").with("corpus=" + corpus).run().expectStatus(1);
        var later = search("leaksUntilFixed").with("enumerate=", "main=", "all=true");
        later.with("corpus=" + corpus).run().expectStatus(1);
        later.with("corpus=" + corpus).runEdited().expectStatus(0);
        assertThat(later.with("prove=" + before.reportFile()).run().expectStatus(1).console())
                .contains("the fix is not verified");
        assertThat(later.with("prove=" + before.reportFile()).runEdited().expectStatus(0).console())
                .contains("error handling: no finding").doesNotContain("not verified");
    }

    @Test
    void testsThatFailOrHangAreListedAndStopNoOther() throws Exception {
        var result = search("fails", "hangs", "lockStays", "leaksUntilFixed").run();
        assertThat(result.console()).contains("2 tests did not pass without an error", "    HandlingSamples.fails",
                "    HandlingSamples.hangs");
        assertThat(findings(result)).hasSize(2);
    }

    @Test
    void aSearchWithoutAPassingTestSaysSo() throws Exception {
        assertThat(search("fails").run().console()).contains("no test passes in a simulation", "Fix the tests");
    }

    @Test
    void aTestThatFailsAloneGetsItsErrorsWithItsClass() throws Exception {
        var result =
                Build.of(home, HandlingSamples.Ordered.class).with("enumerate=error-handling", "seeds=1", MAIN).run();
        assertThat(result.console()).contains("1 test did not pass alone");
        assertThat(findings(result)).singleElement().asString().contains("saveAndKeepLock");
    }

    @Test
    void eachPlaceGetsACaseBeforeAnyGetsASecond() throws Exception {
        var result = search("hasManyStacks").with("enumerate=error-handling,limit:4").run();
        assertThat(result.console()).contains("tried 4 of 4 places", "the limit is reached");
        assertThat(findings(result)).singleElement().asString().contains("saveAndKeepLock");
    }

    @Test
    void aPassNamesTheHandlersThatNoCaseHasReached() throws Exception {
        String console = search("correctResultCode").run().console();
        String all = Files.readString(Path.of(console.replaceAll("(?s).*All findings and lists: (\\S+).*", "$1")));
        assertThat(all).contains("no case reached", "HandlingPrograms.saveQuietly(")
                .doesNotContain("HandlingPrograms.trySave(");
    }

    @Test
    void theThreadsOfALibraryGetErrorsForTheMainCodeOnly() throws Exception {
        assertThat(search("usesAnAsynchronousLibrary").run().expectStatus(0).console()).contains("tried 3 of 3 places");
    }

    @Test
    void theTestsOwnCallsTheLoggerAndClassFilesGetNone() throws Exception {
        var result = search("hasNoIoOfTheMainCode").run().expectStatus(0);
        assertThat(result.console()).contains("detsim.main has [");
        assertThat(result.section(BuildResult.INCOMPLETE)).singleElement().asString()
                .contains("error handling: not run", "the tests make no file or socket call in the main code");
    }

    @Test
    void aBadOptionSaysWhatIsExpected() throws Exception {
        assertThat(search("correctLock").with("main=lib/*.jar").run().expectStatus(1).output()).contains("[lib/*.jar]",
                MainNames.EXPECTED);
    }

    @Test
    void aHandlerNeverChangesARealFile() throws Exception {
        Path real = Files.writeString(home.resolve("real"), "kept");
        System.setProperty(HandlingSamples.REAL_FILE, real.toString());
        try {
            assertThat(search("readsARealFile").run().expectStatus(0).console()).contains("tried 2 of 2 places");
            assertThat(search("readsARealFileAndMayEscape").run().expectStatus(0).console())
                    .contains("could not be judged", "Detsim.escape after an injected error");
        } finally {
            System.clearProperty(HandlingSamples.REAL_FILE);
        }
        assertThat(real).hasContent("kept");
    }

    @Test
    void anInjectedRefusalWithinAHostIsThatOfTheRealJdk() throws Exception {
        var plan = RunPlan.of(0);
        var settings = plan.settings().with(PlanSettings.Option.MAIN, HandlingPrograms.class.getName())
                .with(PlanSettings.Option.ERROR,
                        "connect 1 in " + HandlingPrograms.class.getName() + ".connect with ECONNREFUSED once");
        var results = new ArrayList<String>();
        var run = Worlds.run(RunOptions.of(plan.with(settings)), _ -> {
            try (var server = new ServerSocket(0)) {
                results.add(HandlingPrograms.connect(server.getLocalPort()));
                results.add(HandlingPrograms.connect(server.getLocalPort()));
            }
        });
        try (var bound = new Socket()) {
            bound.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            assertThat(results).containsExactly(HandlingPrograms.connect(bound.getLocalPort()), "connected");
        }
        assertThat(run.failure()).isEmpty();
    }
}
