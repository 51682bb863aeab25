package dev.detsim.runner.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.EscapeError;
import dev.detsim.RunResult;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.core.trace.Recording;
import dev.detsim.runner.Named;
import dev.detsim.runner.Ordinary;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Baseline;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.Triggers;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    private static final Subject ORDINARY = new Ordinary(RefusalsTest.class);
    private static final Throwable PROGRAM = new EscapeError("java.lang.ProcessBuilder.start()", "run a node");

    @Test
    void callThatIsNotSimulatedIsNamed() {
        assertThat(refusal(ORDINARY, failed(PROGRAM, Map.of())))
                .hasValue("java.lang.ProcessBuilder.start() is not simulated");
    }

    /** The run of the class goes on after a test that fails: the first failure may be about something else. */
    @Test
    void nativeCodeThatOneOfTheTestsNeedsIsNamed() {
        var unlinked = new UnsatisfiedLinkError("no store in java.library.path");
        unlinked.setStackTrace(new StackTraceElement[] {new StackTraceElement("com.example.Store", "load", null, 1)});
        var missing = new RunResult.Verdict(Optional.of(unlinked),
                new Ordinary(RefusalsTest.class), Optional.empty());
        assertThat(refusal(ORDINARY, failed(new AssertionError("broken"), Map.of("second", missing))))
                .hasValue("the native code of com.example.Store is not simulated");
    }

    @Test
    void testThatFailsIsNotRefused() {
        assertThat(refusal(ORDINARY, failed(new AssertionError("broken"), Map.of()))).isEmpty();
    }

    @QuarkusTest
    private static final class Reactive {
    }

    @Test
    void testWithAClassLoaderOfItsOwnIsNamed() {
        assertThat(refusal(new Ordinary(Reactive.class), failed(new IllegalStateException("loader"), Map.of())))
                .hasValue("Quarkus loads it with its own class loader");
    }

    @Test
    void memberOfASuiteThatQuarkusRejectsIsNamed() {
        var rejected = new RuntimeException("should have been loaded with a QuarkusClassLoader");
        rejected.setStackTrace(
                new StackTraceElement[] {new StackTraceElement("io.quarkus.test.junit.QuarkusTestExtension",
                        "getClassLoaderFromTestClass", null, 1)});
        assertThat(refusal(ORDINARY, failed(rejected, Map.of())))
                .hasValue("Quarkus loads it with its own class loader");

        rejected.setStackTrace(new StackTraceElement[] {
            new StackTraceElement("io.quarkus.test.junit.QuarkusTestExtension", "throwBootFailureException", null, 1)});
        assertThat(refusal(ORDINARY, failed(rejected, Map.of()))).isEmpty();
    }

    @Test
    void simulationIsNotRefused() {
        assertThat(refusal(Named.of(RefusalsTest.class, "simulation"), failed(PROGRAM, Map.of()))).isEmpty();
    }

    private static Optional<String> refusal(Subject subject, RunResult run) {
        return new Triage(subject, Baseline.NONE, FailureIdentity.of(subject))
                .classify(subject, RunOptions.of(1), run, Controls.NONE, Triggers.NONE)
                .refused().values().stream().findFirst();
    }

    private static RunResult failed(Throwable failure, Map<String, RunResult.Verdict> tests) {
        return new RunResult(1, Optional.of(failure), 1, 1, 1, Recording.NONE, new TreeMap<>(), List.of(), tests);
    }
}
