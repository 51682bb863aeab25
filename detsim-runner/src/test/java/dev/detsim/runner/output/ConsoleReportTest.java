package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.RunResult;
import dev.detsim.core.symptom.Symptom;
import dev.detsim.core.symptom.Symptoms;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.DiskCall.Effect;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.Printed;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.Named;
import dev.detsim.runner.ReplaysAt;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.explain.Replay;
import dev.detsim.runner.finding.FailureFiles;
import dev.detsim.runner.finding.FailureMessage;
import dev.detsim.runner.finding.OwnFrames;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.option.Settings;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console report of a noisy run stays short, and its files have the rest. */
class ConsoleReportTest {
    private static final Fingerprint FINGERPRINT = new Fingerprint("0.1.0", "25", "on", "on", "on", "0a1b2c3d4e5f");
    private static final Subject TEST = Named.of(ConsoleReportTest.class, "orders");
    private static final long SEED = 8;
    private static final long MILLISECOND = 1_000_000;
    private static final String WARNING = "WARN lost the connection to db";
    private static final List<String> MESSAGE =
            IntStream.range(0, 250).mapToObj(i -> "order " + i + " is missing").toList();
    private static final List<String> BLOCKED =
            IntStream.range(0, 12).mapToObj(i -> "app/worker-" + i + " waits since 1.000000 s for bytes from db:5432")
                    .toList();
    private static final List<Printed> OUTPUT = List.of(new Printed(false, WARNING.getBytes(StandardCharsets.UTF_8)));
    private static final Symptoms SYMPTOMS = new Symptoms(List.of(new Symptom(Symptom.Type.WARNING, "lost", WARNING,
            Optional.empty(), new Symptom.Origin("app", "main", 1, MILLISECOND), 1)), List.of(), List.of(), true);

    @TempDir
    private Path directory;

    @Test
    void theConsoleHasAtMostFiftyLinesHoweverTheErrorIsPrinted() {
        var error = error();
        var chars = new StringWriter();
        error.printStackTrace(new PrintWriter(chars));
        var bytes = new ByteArrayOutputStream();
        error.printStackTrace(new PrintStream(bytes, true, StandardCharsets.UTF_8));
        var lines = error.toString().lines().toList();
        assertThat(lines).hasSizeLessThanOrEqualTo(50);
        assertThat(chars.toString().lines()).containsExactlyElementsOf(lines);
        assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsExactlyElementsOf(lines);
    }

    @Test
    void theReportHasTheWarningAndTheFaultButNoNoise() {
        assertThat(error().toString())
                .containsSubsequence("\nSymptoms", WARNING, "\nTimeline ", " is killed\n", "the test fails")
                .doesNotContain("=====", ":: Shop ::", "mkdir");
    }

    @Test
    void anErrorInTheExplanationLeavesTheSeedTheFailureAndTheCommand() {
        var failure = Explained.of(TEST, failed("order 7 is missing"), Replay.never(""), List.of());
        Replays broken = (_, _, _) -> {
            throw new NoClassDefFoundError("Viewer");
        };
        var writer = new FailureReport(LaunchTool.MAVEN, FINGERPRINT, Settings.DEFAULT, broken);

        assertThat(writer.error(failure).toString()).containsSubsequence("seed 8 failed: ",
                "order 7 is missing\nreproduce: ",
                "detsim.seed=8", "could not explain", "NoClassDefFoundError: Viewer");
        assertThat(writer.data(failure).command()).contains("detsim.seed=8");
        assertThat(writer.data(failure).report().orElseThrow()).containsSubsequence("order 7 is missing",
                "could not explain", "NoClassDefFoundError: Viewer");
    }

    @Test
    void aCounterexampleIsNeverCut() {
        var message = "not linearizable" + "\n  client1: put(1) -> ok [0..1, 00:00 to 00:01]".repeat(9)
                + "\n  client2: get() -> 7 [2..3, 00:01 to 00:02]";

        assertThat(new FailureMessage(failed(message)).brief(new OwnFrames(_ -> false)))
                .anyMatch(line -> line.contains("get() -> 7"));
    }

    private static RunResult failed(String message) {
        return new RunResult(SEED, Optional.of(new AssertionError(message)), 1, 1, 1, Recording.NONE, new TreeMap<>(),
                List.of(), Map.of());
    }

    @Test
    void theCauseComesFirst() {
        assertThat(error().toString()).startsWith("seed 8 failed: java.lang.AssertionError: order 0 is missing\n")
                .containsSubsequence("\nreproduce: ", "\nMinimal trigger: ", "\nTimeline ", "\nBlocked threads:",
                        "… and 8 more", "\nReplay: ", "\nFull report: ");
    }

    @Test
    void theNamedFilesExistAndHaveWhatTheConsoleOmits() {
        assertThat(FailureFiles.of(replays(), TEST, SEED, TestRecord.WHOLE).orElseThrow().saveOutput(OUTPUT)).isTrue();
        var console = error().toString();
        var log = directory.resolve("orders-8.log");
        var page = directory.resolve("orders-8.html");
        var report = directory.resolve("orders-8.txt");
        assertThat(console).contains("\nNode output: " + log + "\n", "\nTrace viewer: " + page + " ")
                .endsWith("\nFull report: " + report);
        assertThat(log).hasContent(WARNING);
        assertThat(page).content(StandardCharsets.UTF_8).contains("<title>detsim trace viewer</title>");
        assertIsFull(assertThat(report).content(StandardCharsets.UTF_8).actual());
    }

    @Test
    void aReplayKeepsTheEarlierFilesAndNamesOnlyItsOwn() throws IOException {
        var report = Files.writeString(directory.resolve("orders-8.txt"), "shrunk");
        var page = Files.writeString(directory.resolve("orders-8.html"), "shrunk");
        assertThat(error(replays(), Settings.DEFAULT.replaying(Path.of("bug.plan"))).toString())
                .contains("orders-8-replay.txt", "orders-8-replay.html")
                .doesNotContain(report.toString(), page.toString());
        assertThat(List.of(report, page)).allSatisfy(file -> assertThat(file).hasContent("shrunk"));
    }

    @Test
    void aLogThatWasNotSavedIsNotNamed() {
        assertThat(error().toString()).doesNotContain("Node output: ");
    }

    @Test
    void theConsoleGetsTheFullReportIfTheFileCannotBeWritten() throws IOException {
        Files.createDirectory(directory.resolve("orders-8.txt"));
        var console = error().toString();
        assertIsFull(console);
        assertThat(console).doesNotContain("Full report: ");
    }

    @Test
    void theConsoleGetsTheFullReportIfTheDirectoryIsGone() {
        var console = error(new ReplaysAt(directory.resolve("gone/orders-8"))).toString();
        assertIsFull(console);
        assertThat(console).doesNotContain("Full report: ", "Trace viewer: ");
    }

    private static void assertIsFull(String report) {
        assertThat(report).contains(String.join("\n  ", MESSAGE)).contains(BLOCKED)
                .contains("\nOptions: ", "=====", ":: Shop ::", "mkdir data/0\n");
    }

    private Replays replays() {
        return new ReplaysAt(directory.resolve("orders-8"));
    }

    private Throwable error() {
        return error(replays());
    }

    private static Throwable error(Replays replays) {
        return error(replays, Settings.DEFAULT);
    }

    private static Throwable error(Replays replays, Settings options) {
        var events = events();
        var recording =
                new Recording(events, events.size(), Folds.NONE).waiting(BLOCKED).printed(OUTPUT).showing(SYMPTOMS);
        var run = new RunResult(SEED, Optional.of(new AssertionError(String.join("\n", MESSAGE))), events.size(),
                events.size() * MILLISECOND, 1, recording, new TreeMap<>(), List.of(), Map.of());
        return new FailureReport(LaunchTool.MAVEN, FINGERPRINT, options, replays)
                .error(Explained.of(TEST, run, Replay.here(run, "no other JVM was asked for", Optional.empty()),
                        List.of()));
    }

    /** Hundreds of restarts, with one fault and one warning in their middle. */
    private static List<TraceEvent> events() {
        var events = new ArrayList<TraceEvent>();
        for (int i = 0; i < 300; i++) {
            add(events, "app", Kind.PROCESS, new Payload.ProcessChange(Transition.STARTED, "starts"));
            add(events, "app", Kind.OUTPUT, new Payload.Text("=".repeat(20)));
            add(events, "app", Kind.OUTPUT, new Payload.Text(" :: Shop :: (v1.0)"));
            add(events, "app", Kind.DISK, new Payload.DiskCall(Effect.DIRECTORY, "mkdir data/" + i));
            if (i == 150) {
                add(events, "db", Kind.PROCESS, new Payload.ProcessChange(Transition.CRASHED, "is killed"));
                add(events, "app", Kind.OUTPUT, new Payload.Text(WARNING));
            }
            add(events, "app", Kind.PROCESS, new Payload.ProcessChange(Transition.ENDED, "exits with status 1"));
        }
        return events;
    }

    private static void add(List<TraceEvent> events, String node, Kind kind, Payload payload) {
        events.add(new TraceEvent(events.size(), events.size() * MILLISECOND, node, "", kind, payload,
                TraceEvent.Reach.NONE));
    }
}
