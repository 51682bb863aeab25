package dev.detsim.junit.suite;

import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.commons.function.Try;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** Queries on an engine's tree of tests and on their IDs. A {@code @Suite} has the trees of other engines below it. */
final class TestTree {
    private static final String ENGINE = "engine";

    private TestTree() {
    }

    /** Returns the nodes without children at or below a node. An idle engine does not count as a child. */
    static Stream<TestDescriptor> leaves(TestDescriptor node) {
        var children = node.getChildren().stream().filter(child -> !isIdleEngine(child)).toList();
        return children.isEmpty() ? Stream.of(node) : children.stream().flatMap(TestTree::leaves);
    }

    /** Returns whether a node is an engine without tests. A suite keeps such an engine if it may add tests while it runs. */
    static boolean isIdleEngine(TestDescriptor node) {
        return node.getChildren().isEmpty() && isEngine(node.getUniqueId().getLastSegment());
    }

    /** Returns the nodes at or above a node that are children of an engine: its top-level class, and the suites around it. */
    static Stream<TestDescriptor> topLevelAbove(TestDescriptor node) {
        return node.getParent().stream().flatMap(parent -> Stream.concat(
                isEngine(parent.getUniqueId().getLastSegment()) ? Stream.of(node) : Stream.empty(),
                topLevelAbove(parent)));
    }

    /** Returns the class that a node stands for; empty if it has none that can be loaded. */
    static Optional<Class<?>> classOf(TestDescriptor node) {
        return node.getSource().orElse(null) instanceof ClassSource source
                ? Try.<Class<?>>call(source::getJavaClass).toOptional() : Optional.empty();
    }

    /** Returns the name of the class of a source, which may be a method. */
    static Optional<String> classNameOf(TestSource source) {
        return switch (source) {
            case ClassSource type -> Optional.of(type.getClassName());
            case MethodSource method -> Optional.of(method.getClassName());
            default -> Optional.empty();
        };
    }

    /** Returns the ID of the innermost engine of a node. */
    static String engineOf(UniqueId id) {
        return id.getSegments().stream().filter(TestTree::isEngine).toList().getLast().getValue();
    }

    /** Returns whether a node belongs to an engine that a suite has started. */
    static boolean isInSuite(UniqueId id) {
        return id.getSegments().stream().filter(TestTree::isEngine).count() > 1;
    }

    /** Returns the ancestor of a node that is a child of its innermost engine; an engine's own ID is returned unchanged. */
    static UniqueId topLevelOf(UniqueId id) {
        return isEngine(id.getLastSegment()) || isEngine(id.removeLastSegment().getLastSegment()) ? id
                : topLevelOf(id.removeLastSegment());
    }

    /** Returns whether a node belongs to detsim's own engine. */
    static boolean isSimulation(UniqueId id) {
        return engineOf(id).equals("detsim");
    }

    static boolean isEngine(UniqueId.Segment segment) {
        return segment.getType().equals(ENGINE);
    }
}
