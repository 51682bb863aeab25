package dev.detsim.runner.output;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import dev.detsim.Leftover;
import dev.detsim.RunResult;
import dev.detsim.core.trace.Fold;
import dev.detsim.core.trace.Folds;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Location;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Payload.DiskCall.Effect;
import dev.detsim.core.trace.Payload.ProcessChange.Transition;
import dev.detsim.core.trace.Recording;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.Golden;
import dev.detsim.runner.Named;
import dev.detsim.runner.explain.Explanation;
import dev.detsim.runner.explain.Replay;
import dev.detsim.runner.finding.Failure;
import dev.detsim.runner.jvm.Divergence;
import dev.detsim.runner.jvm.Fingerprint;
import dev.detsim.runner.jvm.LaunchTool;
import dev.detsim.runner.jvm.Replays;
import dev.detsim.runner.option.KnobSource;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Settings;
import dev.detsim.tests.runner.Samples;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureReportTest {
    private static final Fingerprint FINGERPRINT =
            new Fingerprint("0.1.0", "25.0.3+9-LTS", "on", "on", "on", "0a1b2c3d4e5f");
    private static final long SECOND = 1_000_000_000;
    private static final String IDENTITY = "(step 12,345, virtual time 10.0000 s, trace hash 0000000000000001)";

    @Test
    void reportForMaven() throws Exception {
        var knobs = knobs(Map.of("detsim.command", "mvn -Praft", "detsim.timeLimit", "20m", "detsim.seeds", "10000"));
        var left = new ArrayList<String>();
        Replays replays = (test, seed, settings) -> {
            left.add("%s %d %s".formatted(test.qualified(), seed, settings));
            return Optional.of(Path.of("/a shop/target/detsim/chosen-8402"));
        };
        Golden.assertMatches("report-maven.txt",
                report(LaunchTool.MAVEN, knobs, failure(again(0xabc)), replays));
        assertThat(left).containsExactly("dev.detsim.tests.runner.Samples$Outcomes.chosen 8402 "
                + "[detsim.command=mvn -Praft, detsim.seed=8402, detsim.timeLimit=20m, " + LaunchTool.MAVEN.saved()
                + "]");
    }

    @Test
    void reportForGradle() throws Exception {
        var knobs = knobs(Map.of("detsim.timeLimit", "20m", "detsim.events", "all.tsv"));
        Golden.assertMatches("report-gradle.txt", report(LaunchTool.GRADLE, knobs, failure(again(0xabc))));
    }

    @Test
    void reportForAnIde() throws Exception {
        Golden.assertMatches("report-ide.txt", report(LaunchTool.OTHER, knobs(Map.of()), failure(again(0xabc))));
    }

    @Test
    void differentHashIsSaidLoudly() throws Exception {
        Golden.assertMatches("report-nondeterministic.txt",
                report(LaunchTool.MAVEN, knobs(Map.of()), failure(again(0xdef))));
    }

    @Test
    void whereTheRunsPartIsShownFromBothSides() throws Exception {
        var one = new Fold(23, 1, Kind.OUTPUT, "7 bytes \"pid 11\\n\"",
                new Fold.Place(7, 1_000, "n1/main", List.of("com.acme.Server.run(Server.java:7)")));
        var other = new Fold(23, 2, Kind.STEP, "3, 1040", new Fold.Place(7, 1_040, "n2/log", List.of()));
        var divergence = new Divergence(23, new Divergence.Seen("this JVM, after other seeds", Optional.of(one)),
                new Divergence.Seen("a fresh JVM", Optional.of(other)));
        Golden.assertMatches("report-parting.txt", report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), run(thrown("broken"), 1, List.of()),
                        Replay.inFreshJvm(run(thrown("broken"), 2, List.of()), Optional.of(divergence)),
                        List.of())));
    }

    @Test
    void blockedThreadsAreListed() throws Exception {
        var recording = new Recording(events().subList(0, 1), 1, Folds.NONE).waiting(List.of(
                "n1/main and n1/worker wait for each other",
                "n1/main waits since 1.000000 s for n1/worker to end, in Thread.join at Server.stop(Server.java:9)"));
        var hangs = new RunResult(8402, Optional.of(thrown("it still runs")), 12_345, 10 * SECOND + 1, 1, recording,
                new TreeMap<>(), List.of(), Map.of());
        Golden.assertMatches("report-waiting.txt", report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), hangs, again(hangs), List.of())));
    }

    @Test
    void anotherMessageOfTheSameRunIsSaid() {
        assertThat(report(LaunchTool.MAVEN, knobs(Map.of()), Explained.of(Named.of(Samples.Outcomes.class, "chosen"),
                run(thrown("Object@1"), 1, List.of()),
                again(run(thrown("Object@2"), 1, List.of())),
                List.of()))).startsWith("seed 8402 failed: java.lang.AssertionError: Object@2\n").contains(
                        "\nReplay: verified in a fresh JVM " + IDENTITY + "; the first run's message was: "
                                + "java.lang.AssertionError: Object@1\n");
    }

    @Test
    void withoutAnotherJvmItIsRunAgainInThisOne() {
        var run = run(thrown("broken"), 1, List.of());
        assertThat(report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), run,
                        Replay.here(run, "another JVM could not be started", Optional.empty()), List.of())))
                .contains(
                        "\nReplay: verified in the same JVM, because another JVM could not be started " + IDENTITY
                                + "\n");
    }

    @Test
    void leftThreadsAreSaidAndNotMultiplied() throws Exception {
        var first = new RunResult(3, Optional.empty(), 10, SECOND, 1, Recording.NONE, new TreeMap<>(),
                List.of(new Leftover("n1/worker",
                        "BLOCKED\n    waits for java.lang.Object\n        at com.acme.Worker.run(Worker.java:7)")),
                Map.of());
        Golden.assertMatches("report-tainted.txt", report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), first,
                        Replay.never("a thread of the simulation could not be stopped, and there is no other JVM"),
                        List.of())));
    }

    @Test
    void longMessagesDoNotHideTheCommand() throws Exception {
        var thrown = thrown("\nExpecting actual:\n  1\nto be equal to:\n  2\n");
        Golden.assertMatches("report-long-message.txt", report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), run(thrown, 1, List.of()),
                        again(run(thrown, 1, List.of())), List.of())));
    }

    @Test
    void aLongMessageKeepsItsRemedy() {
        var refusal = new EscapeError("a process on a system where [ptrace] fails " + "x".repeat(2_000),
                "use Linux 5.6 or later, and do not run the JVM under strace. Start a container with --cap-add=SYS_PTRACE");
        for (var thrown : List.of(refusal, new IllegalStateException("cannot start", refusal),
                new RuntimeException(refusal))) {
            var run = run(thrown, 1, List.of());
            assertThat(Failure.headline(run) + Failure.firstLines(Named.of(Samples.Outcomes.class, "chosen"), run))
                    .doesNotContain("x".repeat(1_000))
                    .contains("Instead, use Linux 5.6 or later", "Start a container with --cap-add=SYS_PTRACE.",
                            "Detsim.escape(");
        }
    }

    @Test
    void aMessageOfManyLinesKeepsItsLastSentences() {
        var run =
                run(thrown("lost writes" + "\n  7".repeat(250) + "\nRaise the timeout of the workload."), 1, List.of());
        assertThat(Failure.firstLines(Named.of(Samples.Outcomes.class, "chosen"), run)).containsSequence(
                "  … and 246 more",
                "  Raise the timeout of the workload.");
    }

    @Test
    void aListOfHundredsDoesNotHideTheCommand() {
        var thrown = thrown("not sorted:" + "\n  7".repeat(250));
        var run = run(thrown, 1, List.of());
        assertThat(report(LaunchTool.MAVEN, knobs(Map.of()),
                Explained.of(Named.of(Samples.Outcomes.class, "chosen"), run, again(run), List.of())))
                .contains(
                        "\n    7\n  … and 245 more\n  at com.acme.Test.run(Unknown Source)\nreproduce: ");
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', value = {"`\nexpected: 2\n but was: 1`,expected: 2 but was: 1",
        "`[leaders] \nExpected size: 1 but was: 2 in:\n[a, b]`,`[leaders] Expected size: 1 but was: 2 in: [a, b]`",
        "`the queue is full\nit has 7 places`,the queue is full"})
    void theFirstLineSaysWhatWasFoundInstead(String message, String headline) {
        assertThat(Failure.headline(run(thrown(message), 1, List.of())))
                .isEqualTo("java.lang.AssertionError: " + headline);
    }

    @Test
    void framesOfOursAreTakenOutEverywhere() {
        var cause = new IllegalArgumentException("cause");
        cause.setStackTrace(frames("java.lang.DetsimMode", "com.acme.Server", "java.lang.VirtualThread"));
        var thrown = new IllegalStateException("broken", cause);
        thrown.setStackTrace(frames("com.acme.Test", "dev.detsim.samples.raft.Log",
                "jdk.internal.reflect.DirectMethodHandleAccessor",
                "dev.detsim.junit.host.SimulationMethod", "dev.detsim.core.world.World"));
        var error = new FailureReport(LaunchTool.OTHER, FINGERPRINT, knobs(Map.of()), Replays.NONE)
                .error(Explained.of(Named.of(Samples.Outcomes.class, "chosen"), run(thrown, 1, List.of()),
                        Replay.never("it was not asked for"), List.of()));
        assertThat(classes(error)).containsExactly("com.acme.Test", "dev.detsim.samples.raft.Log");
        assertThat(error).hasCause(thrown);
        assertThat(classes(cause)).containsExactly("com.acme.Server");
    }

    private static String report(LaunchTool tool, Settings knobs, Explanation failure) {
        return report(tool, knobs, failure, Replays.NONE);
    }

    private static String report(LaunchTool tool, Settings knobs, Explanation failure, Replays replays) {
        return new FailureReport(tool, FINGERPRINT, knobs, replays).text(failure);
    }

    private static Explanation failure(RunResult again) {
        var first = run(thrown("two leaders in term 7"), 0xabc, events());
        return Explained.of(Named.of(Samples.Outcomes.class, "chosen"), first,
                first.isSameAs(again) ? again(again) : Replay.inFreshJvm(again, Optional.empty()),
                List.of(new RunResult(8410, Optional.of(thrown("lost write")), 1, 1, 1,
                        Recording.NONE, new TreeMap<>(), List.of(), Map.of())));
    }

    private static Replay again(RunResult run) {
        return Replay.inFreshJvm(run, Optional.empty());
    }

    private static RunResult again(long hash) {
        return run(thrown("two leaders in term 7"), hash, events());
    }

    private static RunResult run(Throwable failure, long hash, List<TraceEvent> events) {
        return new RunResult(8402, Optional.of(failure), 12_345, 10 * SECOND + 1, hash,
                new Recording(events, events.isEmpty() ? 0 : 57_812, Folds.NONE), new TreeMap<>(), List.of(), Map.of());
    }

    private static List<TraceEvent> events() {
        var take = new Location(Optional.of("LinkedBlockingQueue.take"),
                Optional.of(new StackTraceElement("com.acme.Server", "run", "Server.java", 7)), Optional.empty());
        var cut = new Payload.FaultChange.Cut(List.of("n1"), List.of("n2", "n3"));
        return List.of(event(0, 0, "n1", "", Kind.PROCESS, new Payload.ProcessChange(Transition.STARTED, "starts")),
                event(12_000, SECOND, "", "", Kind.FAULT,
                        new Payload.FaultChange("network partition between [n1] and [n2, n3]", true, Optional.of(cut))),
                event(12_001, SECOND + 5, "n2", "main", Kind.STEP, new Payload.ThreadResumed(take)),
                event(12_002, SECOND + 6, "n1", "", Kind.NETWORK,
                        new Payload.Message(false, "POST /vote HTTP/1.1", "n2")),
                event(12_003, SECOND + 7, "n1", "log", Kind.DISK, new Payload.DiskCall(Effect.FILE, "fsync term")),
                event(12_345, 10 * SECOND + 1, "n1", "log", Kind.OUTPUT, new Payload.Text("[ERROR] cannot append\n"
                        + "java.io.IOException: disk is full\n\tat com.acme.Log.write(Log.java:8)\n\tat A\n\tat B")));
    }

    private static TraceEvent event(long step, long nanos, String node, String thread, Kind kind, Payload payload) {
        return new TraceEvent(step, nanos, node, thread, kind, payload, TraceEvent.Reach.NONE);
    }

    private static AssertionError thrown(String message) {
        var thrown = new AssertionError(message);
        thrown.setStackTrace(
                frames("org.junit.jupiter.api.Assertions", "com.acme.Test", "dev.detsim.core.world.World"));
        return thrown;
    }

    private static Settings knobs(Map<String, String> values) {
        return Settings
                .of(Knobs.read(new KnobSource(name -> Optional.ofNullable(values.get(name)), Set.of(), Map.of())));
    }

    private static StackTraceElement[] frames(String... classes) {
        return Arrays.stream(classes).map(name -> new StackTraceElement(name, "run", null, 1))
                .toArray(StackTraceElement[]::new);
    }

    private static List<String> classes(Throwable thrown) {
        return Arrays.stream(thrown.getStackTrace()).map(StackTraceElement::getClassName).toList();
    }
}
