package dev.detsim.junit.engine;

import dev.detsim.runner.jvm.launch.TestHost;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** The test that runs the kept plans of a plain class. Its ID names the class and the engine that found it. */
final class PlansDescriptor extends AbstractTestDescriptor {
    private static final String CLASS_SEGMENT = "plain-class";
    private static final String SEGMENT = "plans";
    private static final String NAME = "keptPlans";

    private final Class<?> type;
    /** The IDs of the selected tests, or of an ancestor of them. */
    private final List<UniqueId> selected;

    private PlansDescriptor(UniqueId id, Class<?> type, List<UniqueId> selected) {
        super(id, NAME, MethodSource.from(type.getName(), NAME));
        this.type = type;
        this.selected = selected;
    }

    /** Adds the test below a container for its class, after all simulations. */
    static void add(TestDescriptor detsim, Class<?> type, String engine, List<UniqueId> selected) {
        var container = new Container(detsim.getUniqueId().append(CLASS_SEGMENT, type.getName()), type);
        container.addChild(new PlansDescriptor(container.getUniqueId().append(SEGMENT, engine), type, selected));
        detsim.addChild(container);
    }

    /** Adds the test if the ID is one of this class's, as when an IDE or Surefire reruns it. */
    static void addAgain(TestDescriptor detsim, UniqueId id) {
        if (isSelectedBy(id) && id.hasPrefix(detsim.getUniqueId())) {
            String engine = id.getLastSegment().getValue();
            ReflectionSupport.tryToLoadClass(id.removeLastSegment().getLastSegment().getValue()).toOptional()
                    .ifPresent(type -> add(detsim, type, engine, List.of(UniqueId.forEngine(engine))));
        }
    }

    static boolean isSelectedBy(UniqueId id) {
        return id.getLastSegment().getType().equals(SEGMENT);
    }

    /** Returns a descriptor that only marks the ID as known. {@link #addAgain} adds the test after the filters. */
    static TestDescriptor placeholder(UniqueId id) {
        return new PlansDescriptor(id, Object.class, List.of());
    }

    Class<?> testClass() {
        return type;
    }

    /** Returns the request for the host: the class, and the selected IDs on one line each. */
    TestHost.Case request() {
        return new TestHost.Case(type.getName(), 0,
                selected.stream().map(UniqueId::toString).collect(Collectors.joining("\n")), NAME);
    }

    @Override
    public Type getType() {
        return Type.TEST;
    }

    private static final class Container extends AbstractTestDescriptor {
        private final String className;

        Container(UniqueId id, Class<?> type) {
            super(id, type.getSimpleName(), ClassSource.from(type));
            this.className = type.getName();
        }

        @Override
        public Type getType() {
            return Type.CONTAINER;
        }

        @Override
        public String getLegacyReportingName() {
            return className;
        }
    }
}
