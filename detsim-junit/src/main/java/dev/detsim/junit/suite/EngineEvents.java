package dev.detsim.junit.suite;

import dev.detsim.junit.engine.ReportedTimes;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestExecutionResult.Status;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.reporting.FileEntry;
import org.junit.platform.engine.reporting.ReportEntry;

/**
 * Merges the events of simulated tests with those of the engine's plain run, which comes last. A container with both kinds of tests stays
 * open in between, so the launcher sees it start and finish once. A failure from either side is kept.
 */
final class EngineEvents implements UnitEvents {
    private final ExecutionRequest request;
    private final EngineExecutionListener launcher;
    private final SequencedMap<UniqueId, Open> open = new LinkedHashMap<>();
    private final List<TestDescriptor> unannounced = new ArrayList<>();

    /** The time for which nodes have run before their start is reported. */
    private final Map<UniqueId, Duration> credits = new HashMap<>();

    /** A node that has started, and its result so far. */
    private record Open(TestDescriptor node, TestExecutionResult result) {
    }

    EngineEvents(ExecutionRequest request) {
        this.request = request;
        this.launcher = request.getEngineExecutionListener();
    }

    @Override
    public synchronized void executionStarted(TestDescriptor node) {
        if (open.putIfAbsent(node.getUniqueId(), new Open(node, TestExecutionResult.successful())) == null) {
            ReportedTimes.start(launcher, node, credits.getOrDefault(node.getUniqueId(), Duration.ZERO));
        }
    }

    @Override
    public synchronized void credit(TestDescriptor node, Duration time) {
        credits.merge(node.getUniqueId(), time, Duration::plus);
    }

    @Override
    public synchronized void add(TestDescriptor node, TestExecutionResult result) {
        open.computeIfPresent(node.getUniqueId(), (_, before) -> new Open(before.node, merge(before.result, result)));
    }

    @Override
    public synchronized void executionFinished(TestDescriptor node, TestExecutionResult result) {
        var started = open.remove(node.getUniqueId());
        if (started == null) {
            launcher.executionFinished(node, result);
        } else {
            launcher.executionFinished(started.node, merge(started.result, result));
        }
    }

    /** A node that has started can no longer be skipped, so its children are. */
    @Override
    public synchronized void executionSkipped(TestDescriptor node, String reason) {
        if (open.containsKey(node.getUniqueId())) {
            List.copyOf(node.getChildren()).forEach(child -> executionSkipped(child, reason));
            executionFinished(node, TestExecutionResult.successful());
        } else {
            launcher.executionSkipped(node, reason);
        }
    }

    @Override
    public synchronized void dynamicTestRegistered(TestDescriptor node) {
        if (node.getParent().filter(TestDescriptor::isRoot).isPresent()) {
            unannounced.add(node);
        }
        launcher.dynamicTestRegistered(node);
    }

    @Override
    public void reportingEntryPublished(TestDescriptor node, ReportEntry entry) {
        launcher.reportingEntryPublished(node, entry);
    }

    @Override
    public void fileEntryPublished(TestDescriptor node, FileEntry file) {
        launcher.fileEntryPublished(node, file);
    }

    /** As in a plain run, a test fails if its file cannot be written. */
    @Override
    public void attach(TestDescriptor node, Attachment attachment) {
        try {
            launcher.fileEntryPublished(node, attachment.write(request, node));
        } catch (IOException | RuntimeException e) {
            add(node, TestExecutionResult.failed(e));
        }
    }

    @Override
    public Map<String, Result> runPlainly(SuiteClass tests) {
        return new SuiteBody(tests).runPlainly();
    }

    /** Returns the top-level nodes that were not in the engine's tree. */
    synchronized List<TestDescriptor> unannounced() {
        return List.copyOf(unannounced);
    }

    /** Fails the nodes that an engine has left open when it threw. The launcher adds that exception to the engine's own result. */
    synchronized void failAll(Throwable thrown) {
        List.copyOf(open.values()).stream().filter(each -> !each.node.isRoot())
                .forEach(each -> add(each.node, TestExecutionResult.failed(thrown)));
    }

    /** Finishes the nodes that are still open, the innermost first. */
    synchronized void finishAll() {
        while (!open.isEmpty()) {
            executionFinished(open.lastEntry().getValue().node, TestExecutionResult.successful());
        }
    }

    private static TestExecutionResult merge(TestExecutionResult first, TestExecutionResult second) {
        if (first.getStatus() == Status.FAILED && second.getStatus() == Status.FAILED) {
            first.getThrowable().ifPresent(thrown -> second.getThrowable().filter(other -> !other.equals(thrown))
                    .ifPresent(thrown::addSuppressed));
        }
        return first.getStatus() == Status.FAILED || second.getStatus() == Status.SUCCESSFUL ? first : second;
    }
}
