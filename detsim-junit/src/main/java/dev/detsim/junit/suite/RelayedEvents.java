package dev.detsim.junit.suite;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;

/** Sends events from a daemon to the test JVM. Those within a class come all at once, and therefore share a message. */
final class RelayedEvents implements UnitEvents, AutoCloseable {
    private final UnaryOperator<byte[]> client;
    private final List<SuiteMessage.Event> pending = new ArrayList<>();

    RelayedEvents(UnaryOperator<byte[]> client) {
        this.client = client;
    }

    @Override
    public void credit(TestDescriptor node, Duration time) {
        pending.add(new SuiteMessage.Credited(id(node), time));
    }

    @Override
    public void executionStarted(TestDescriptor node) {
        send(node, new SuiteMessage.Started(id(node)));
    }

    @Override
    public void add(TestDescriptor node, TestExecutionResult result) {
        send(node, new SuiteMessage.Added(id(node), SuiteMessage.Outcome.of(result)));
    }

    @Override
    public void executionFinished(TestDescriptor node, TestExecutionResult result) {
        send(node, new SuiteMessage.Finished(id(node), SuiteMessage.Outcome.of(result)));
    }

    @Override
    public void executionSkipped(TestDescriptor node, String reason) {
        send(node, new SuiteMessage.Skipped(id(node), reason));
    }

    @Override
    public void dynamicTestRegistered(TestDescriptor node) {
        pending.add(new SuiteMessage.Registered(id(node.getParent().orElseThrow()), MirroredNode.of(node)));
    }

    @Override
    public void reportingEntryPublished(TestDescriptor node, ReportEntry entry) {
        pending.add(new SuiteMessage.Published(id(node), new LinkedHashMap<>(entry.getKeyValuePairs())));
    }

    @Override
    public void attach(TestDescriptor node, Attachment attachment) {
        pending.add(new SuiteMessage.Attached(id(node), attachment));
    }

    @Override
    public Map<String, Result> runPlainly(SuiteClass tests) {
        var answer = (SuiteMessage.PlainResults) SuiteMessage
                .decode(client.apply(new SuiteMessage.RunPlainly(tests).encode()));
        var results = new LinkedHashMap<String, Result>();
        answer.results().forEach(one -> results.put(one.id(), new Result(one.outcome().toResult(), one.about())));
        return results;
    }

    private static String id(TestDescriptor node) {
        return node.getUniqueId().toString();
    }

    private void send(TestDescriptor node, SuiteMessage.Event event) {
        pending.add(event);
        if (node.getParent().filter(parent -> !parent.isRoot()).isEmpty()) {
            close();
        }
    }

    /** Sends the pending events. */
    @Override
    public void close() {
        var events = new SuiteMessage.Events(List.copyOf(pending));
        pending.clear();
        var _ = client.apply(events.encode());
    }
}
