package dev.detsim.junit.suite;

import dev.detsim.junit.extension.Aborts;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.reporting.FileEntry;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.opentest4j.TestAbortedException;

/** Writes what an engine tells of its tests into the log of the world. */
final class TestRecorder implements TestExecutionListener {
    private final TestSink log;
    private final Optional<String> last;
    private final Deque<Running> running = new ArrayDeque<>();
    private boolean isJoint;
    private @Nullable Throwable first;
    private @Nullable Throwable engineFailure;

    /** A test or container that has begun. */
    private static final class Running {
        private final TestIdentifier test;
        private final List<About.Published> reported = new ArrayList<>();
        private int childrenEnded;

        Running(TestIdentifier test) {
            this.test = test;
        }

        About about(Optional<String> skipped, boolean alone) {
            return new About(new About.Names(test.getDisplayName(), test.getLegacyReportingName()), test.getType(),
                    test.getSource().map(About::byName), skipped, alone, reported);
        }
    }

    /** The run ends with the test {@code last}, if there is one. */
    TestRecorder(TestSink log, Optional<String> last) {
        this.log = log;
        this.last = last;
    }

    /** Returns a recorder for a joint run. Its tests have their verdicts already, so each failure is one of the run. */
    static TestRecorder ofJointRun() {
        var recorder = new TestRecorder(TestSink.withoutResults(), Optional.empty());
        recorder.isJoint = true;
        return recorder;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (!isEngine(test)) {
            running.push(new Running(test));
            begin(running.element());
        }
        if (isOutsideJupiter(test)) {
            log.enterMethod();
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (isOutsideJupiter(test)) {
            log.leaveMethod();
        }
        if (isEngine(test)) {
            // The engine fails, for example, if a resource in its root store cannot be closed.
            if (result.getStatus() == Status.FAILED) {
                var _ = failure(test, result);
            }
            return;
        }
        // Engines can run tests in parallel, so they may end in any order. The engine of JUnit 4 does not end suites with an empty one in them.
        running.stream().filter(
                each -> !each.test.equals(test) && each.test.getUniqueIdObject().hasPrefix(test.getUniqueIdObject()))
                .toList().forEach(inner -> end(inner, null, Optional.empty()));
        var thrown = result.getThrowable().orElse(null);
        end(running(test).orElseGet(() -> new Running(test)),
                switch (result.getStatus()) {
                    case SUCCESSFUL -> null;
                    case ABORTED -> aborted(thrown);
                    case FAILED -> failure(test, result);
                }, Optional.empty());
    }

    private Optional<Running> running(TestIdentifier test) {
        return running.stream().filter(each -> each.test.equals(test)).findFirst();
    }

    /** An engine may report a failure without an exception. */
    private Throwable failure(TestIdentifier test, TestExecutionResult result) {
        var failure = result.getThrowable()
                .orElseGet(() -> new AssertionError(test.getDisplayName() + " failed without an exception"));
        if (isEngine(test)) {
            engineFailure = failure;
            failOutsideTests(failure);
        } else if (first == null || isJoint) {
            failOutsideTests(failure);
        }
        return failure;
    }

    /** Returns the failure of the engine itself. */
    Optional<Throwable> engineFailure() {
        return Optional.ofNullable(engineFailure);
    }

    /** The engine of JUnit 4 has an exception of its own for it. */
    private static TestAbortedException aborted(@Nullable Throwable thrown) {
        return thrown == null ? new TestAbortedException() : Aborts.normalize(thrown);
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier test, @Nullable String reason) {
        if (!isEngine(test)) {
            var text = Objects.requireNonNullElse(reason, "");
            end(running(test).orElseGet(() -> new Running(test)), new TestAbortedException(text), Optional.of(text));
        }
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        publish(after -> new About.Reported(test.getUniqueId(), entry.getKeyValuePairs(), after));
    }

    @Override
    public void fileEntryPublished(TestIdentifier test, FileEntry file) {
        var attachment = Attachment.of(file);
        publish(after -> new About.Attached(test.getUniqueId(), attachment, after));
    }

    private synchronized void publish(IntFunction<About.Published> afterChildren) {
        Optional.ofNullable(running.peek()).ifPresent(now -> now.reported.add(afterChildren.apply(now.childrenEnded)));
    }

    /** Jupiter reports the start and end of the method itself, through {@code WorldExtension}. */
    private static boolean isOutsideJupiter(TestIdentifier test) {
        return test.isTest() && !TestTree.engineOf(test.getUniqueIdObject()).equals(TestMethod.JUPITER);
    }

    private static boolean isEngine(TestIdentifier test) {
        return test.getParentId().isEmpty();
    }

    private void begin(Running test) {
        log.begin(LastingId.of(test.test.getUniqueId()), test.about(Optional.empty(), log.isAlone()));
    }

    private void end(Running test, @Nullable Throwable failure, Optional<String> skipped) {
        running.remove(test);
        log.end(LastingId.of(test.test.getUniqueId()), failure, test.about(skipped, log.isAlone()));
        if (last.filter(LastingId.of(test.test.getUniqueId())::equals).isPresent()) {
            log.endRun(failure == null ? new AssertionError("the test passed") : failure);
        }
        if (!running.isEmpty()) {
            running.element().childrenEnded++;
            begin(running.element());
        }
    }

    /** Adds a failure that no test has. An earlier failure suppresses it, so that a baseline has to excuse both. */
    void failOutsideTests(Throwable failure) {
        if (first == null) {
            first = failure;
        } else if (first != failure) {
            first.addSuppressed(failure);
        }
    }

    /** Fails the run by the first failure of a test. */
    void throwFirst() throws Throwable {
        if (first != null) {
            throw first;
        }
    }
}
