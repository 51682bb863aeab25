package dev.detsim.junit.suite;

import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.reporting.ReportEntry;

/**
 * Reports what happened in worlds with the events that the engine itself would have sent.
 *
 * @param isSimulated tells whether a leaf has run in worlds. The containers of other leaves stay open for the engine's plain run
 */
record ResultReporter(ClassResults results, UnitEvents events, Predicate<TestDescriptor> isSimulated) {
    private static final String NOT_RUN = "not run: under every seed, the simulation ended before this test started";

    /** Reports a node with everything in it. A failure outside all tests goes to the outermost node of the run. */
    void report(TestDescriptor node) {
        boolean isOutermost = node.equals(results.top());
        var skipped = isOutermost && results.failure().isPresent() ? Optional.<String>empty() : whySkipped(node);
        boolean isComplete = !node.isRoot() && TestTree.leaves(node).allMatch(isSimulated);
        if (skipped.isPresent() && isComplete) {
            events.executionSkipped(node, skipped.get());
            return;
        }
        events.executionStarted(node);
        reportChildren(node);
        var result = results.failure().filter(_ -> isOutermost).map(TestExecutionResult::failed)
                .or(() -> results.of(node.getUniqueId()).map(Result::result))
                .orElseGet(TestExecutionResult::successful);
        if (isComplete) {
            events.executionFinished(node, result);
        } else {
            events.add(node, result);
        }
    }

    private Optional<String> whySkipped(TestDescriptor node) {
        var id = node.getUniqueId();
        if (results.hasFailureIn(LastingId.of(id))) {
            return Optional.empty();
        }
        return node.getChildren().isEmpty() && isUnreached(node) ? Optional.of(NOT_RUN)
                : results.of(id).flatMap(result -> result.about().skipped());
    }

    /** A container that has failed before all of its tests in all worlds reports none of them, as on a plain JVM. */
    private void reportChildren(TestDescriptor parent) {
        var id = parent.getUniqueId();
        boolean hasEndedEarly = !results.hasAnyIn(id) && (results.of(id).flatMap(Result::thrown).isPresent()
                || (parent.equals(results.top()) && results.failure().isPresent()));
        List<? extends TestDescriptor> known = hasEndedEarly ? List.of()
                : parent.getChildren().stream().filter(child -> isDue(child, parent)).toList();
        List<UniqueId> dynamic = results.dynamic(parent);
        int count = known.size() + dynamic.size();
        for (int index = 0; index < count; index++) {
            int ended = index;
            publish(parent, after -> after == ended);
            report(index < known.size() ? known.get(index) : register(dynamic.get(index - known.size()), parent));
        }
        publish(parent, after -> after >= count);
    }

    /** An idle engine runs with the rest of its suite, which may be in the plain run. */
    private boolean isDue(TestDescriptor child, TestDescriptor parent) {
        return TestTree.isIdleEngine(child) ? TestTree.leaves(parent).allMatch(isSimulated) && !isUnreached(child)
                : TestTree.leaves(child).anyMatch(isSimulated) && !isEmptySuite(child);
    }

    /** JUnit 3 describes an empty suite as a test without a source, and never runs it. */
    private boolean isEmptySuite(TestDescriptor node) {
        return isUnreached(node)
                && TestTree.leaves(node).allMatch(leaf -> leaf.getSource().isEmpty() && !leaf.isContainer())
                && TestTree.engineOf(node.getUniqueId()).equals(TestMethod.VINTAGE);
    }

    private boolean isUnreached(TestDescriptor node) {
        return results.of(node.getUniqueId()).isEmpty() && !results.hasAnyIn(node.getUniqueId());
    }

    private TestDescriptor register(UniqueId id, TestDescriptor parent) {
        var test = new DynamicNode(id, results.of(id).orElseThrow().about(), parent);
        parent.addChild(test);
        events.dynamicTestRegistered(test);
        return test;
    }

    /** Publishes the report entries and files that came after a certain number of the node's children. */
    private void publish(TestDescriptor node, IntPredicate isDue) {
        results.of(node.getUniqueId()).stream().flatMap(result -> result.about().reported().stream())
                .filter(entry -> isDue.test(entry.after()))
                .forEach(entry -> publish(entry, ancestor(node, entry.test()).orElse(node)));
    }

    private void publish(About.Published published, TestDescriptor node) {
        switch (published) {
            case About.Reported entry -> events.reportingEntryPublished(node, ReportEntry.from(entry.values()));
            case About.Attached file -> events.attach(node, file.attachment());
        }
    }

    private static Optional<TestDescriptor> ancestor(TestDescriptor node, String id) {
        return node.getUniqueId().toString().equals(id) ? Optional.of(node)
                : node.getParent().flatMap(parent -> ancestor(parent, id));
    }
}
