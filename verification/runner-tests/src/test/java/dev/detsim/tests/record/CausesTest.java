package dev.detsim.tests.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import dev.detsim.core.plan.PlanText;
import dev.detsim.tests.sharing.SharesJvms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A report names the cause of a failure on its first screen. */
@Tag("slow")
@SharesJvms
class CausesTest {
    private static Optional<String> run(Class<?> programs, String name, Map<String, String> options) {
        var method = Stream.of(programs.getDeclaredMethods()).filter(one -> one.getName().equals(name)).findFirst()
                .orElseThrow();
        return EngineTestKit.engine("detsim").selectors(selectMethod(programs, method)).configurationParameters(options)
                .configurationParameter("detsim.races", "off").execute().testEvents().failed().stream()
                .flatMap(event -> event.getRequiredPayload(TestExecutionResult.class).getThrowable().stream())
                .map(Throwable::toString).findFirst();
    }

    private static String firstScreen(String report) {
        return report.lines().limit(25).collect(Collectors.joining("\n"));
    }

    private static String after(String label, String report) {
        return report.lines().filter(line -> line.startsWith(label)).findFirst().orElseThrow()
                .substring(label.length());
    }

    @Test
    void aRaceHasBothAccessesTwinPlansThatReplayAndTheSameStoryInTheViewer() throws IOException {
        var report = run(RacyPrograms.class, "map", Map.of()).orElseThrow();
        assertThat(firstScreen(report)).containsSubsequence("\nDecisive moments: a race on RacyPrograms#1.stock ",
                "the other order passes",
                "\n  first test/", ".getOrDefault(\"pen\", 0) returns 0", "\n  then  test/", ".put(\"pen\", 1)",
                "^ first difference; the passing run has: RacyPrograms#1.stock.getOrDefault(\"pen\", 0) returns 1");
        assertThat(Files.readString(Path.of(after("Trace viewer: ", report)))).containsSubsequence("class=\"story\"",
                "Decisive moments: a race on RacyPrograms#1.stock", ".stock.put(");
        var twins = after("Twin plans: ", Files.readString(Path.of(after("Full report: ", report)))).split(" and ", 2);
        var failing = Path.of(twins[0]);
        var passing = failing.resolveSibling(twins[1]);
        assertThat(Files.readString(failing)).contains("\ncut at step ");
        assertThat(run(RacyPrograms.class, "map", Map.of("detsim.plan", failing.toString(), "detsim.explain", "0")))
                .get()
                .asString()
                .contains(HexFormat.of().toHexDigits(PlanText.hash(Files.readString(failing)).orElseThrow()));
        assertThat(run(RacyPrograms.class, "map", Map.of("detsim.plan", passing.toString()))).isEmpty();
    }

    @Test
    void aReadThatComesTooEarlyRacesWithAWriteThatNeverHappens() {
        assertThat(run(RacyPrograms.class, "publishesTooEarly", Map.of())).get().asString().containsSubsequence(
                "a race on RacyPrograms#1.answer", "reads RacyPrograms#1.answer = 0",
                "writes RacyPrograms#1.answer = 42");
    }

    @Test
    void aRetryShowsBothRequestsAndTheTimeoutButNoOtherOrder() {
        var report = firstScreen(run(CausePrograms.class, "retriesAnOrder", Map.of()).orElseThrow());
        var order = Pattern.compile("\"order-\\d+\"").matcher(report.substring(report.indexOf("\nTimeline"))).results()
                .map(MatchResult::group).distinct().toList();
        assertThat(order).as(report).hasSize(1);
        var sent = "sends " + order.getFirst() + " to server at CausePrograms.submit(";
        assertThat(report).containsSubsequence(sent, "creates HttpTimeoutException: request timed out", sent);
    }

    @Test
    void aLocaleThatTheFailureNeedsIsPartOfTheTrigger() {
        assertThat(run(CausePrograms.class, "needsTurkish", Map.of())).get().asString().contains(
                "Minimal trigger: the locale or date",
                "\n  locale tr-TR, time zone Europe/Istanbul; the run passes with locale en-US");
    }

    @Test
    void aDateThatTheFailureNeedsIsPartOfTheTrigger() {
        assertThat(run(CausePrograms.class, "needsTheLastDayOfAMonth", Map.of("detsim.date", "2027-03-31T10:00:00Z")))
                .get()
                .asString().contains("\n  start date 2027-03-31T10:00:00Z; the run passes from ");
    }

    @Test
    void aPollingThreadIsStuckAndAnIdlePoolThreadIsNot() {
        assertThat(run(CausePrograms.class, "pollsForEver", Map.of())).get().asString()
                .containsPattern(
                        "\nBlocked threads:\n  test/poller polls without progress in LockSupport.parkNanos at \\S+awaitOpen")
                .doesNotContain("pooled", "start date", "locale");
    }
}
