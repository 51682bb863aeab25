package dev.detsim.junit.suite;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;

/** A node of an engine's tree on its way between a test JVM and its daemon. */
record MirroredNode(String id, About about, List<String> tags, boolean mayRegisterTests, List<MirroredNode> children) {

    /** Describes a node with everything below it. */
    static MirroredNode of(TestDescriptor node) {
        var about = new About(new About.Names(node.getDisplayName(), node.getLegacyReportingName()), node.getType(),
                node.getSource().map(About::byName), Optional.empty(), false, List.of());
        return new MirroredNode(node.getUniqueId().toString(), about,
                node.getTags().stream().map(TestTag::getName).toList(), node.mayRegisterTests(),
                node.getChildren().stream().map(MirroredNode::of).toList());
    }

    /** Returns whether another JVM would read the same from a copy of this node. A framework may load its classes in a way of its own. */
    static boolean canCopy(TestDescriptor node) {
        Optional<TestSource> source = node.getSource();
        return source.isPresent() == source.map(About::byName).isPresent()
                && TestTree.classOf(node).stream()
                        .allMatch(type -> ClassLoader.getSystemClassLoader().equals(type.getClassLoader()));
    }

    /** Returns a tree with the same IDs, names, sources and tags. */
    TestDescriptor toTree() {
        var node = new Copy(this);
        children.forEach(child -> node.addChild(child.toTree()));
        return node;
    }

    private static final class Copy extends AbstractTestDescriptor {
        private final MirroredNode original;

        Copy(MirroredNode original) {
            super(UniqueId.parse(original.id), original.about.names().display(), original.about.source().orElse(null));
            this.original = original;
        }

        @Override
        public Type getType() {
            return original.about.type();
        }

        @Override
        public String getLegacyReportingName() {
            return original.about.names().legacy();
        }

        @Override
        public Set<TestTag> getTags() {
            return original.tags.stream().map(TestTag::create).collect(Collectors.toSet());
        }

        @Override
        public boolean mayRegisterTests() {
            return original.mayRegisterTests;
        }
    }
}
