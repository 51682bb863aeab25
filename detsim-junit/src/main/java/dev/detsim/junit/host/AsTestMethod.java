package dev.detsim.junit.host;

import dev.detsim.junit.engine.SimulatedTest;
import java.lang.reflect.Method;
import org.junit.jupiter.engine.config.JupiterConfiguration;
import org.junit.jupiter.engine.descriptor.JupiterEngineDescriptor;
import org.junit.jupiter.engine.descriptor.TestMethodTestDescriptor;
import org.junit.jupiter.engine.descriptor.TestTemplateTestDescriptor;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Makes Jupiter run a method that has only {@code @Simulation} as a {@code @Test}. Jupiter discovers it as a test template, to which other
 * interceptor methods and other default timeouts would apply. Jupiter has no public API for this.
 */
record AsTestMethod(SimulatedTest test) implements PostDiscoveryFilter {
    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        if (descriptor instanceof JupiterEngineDescriptor engine) {
            for (var found : engine.getDescendants()) {
                if (found instanceof TestTemplateTestDescriptor) {
                    // With this ID, Jupiter finds the method again when it is a case of a parameterized class.
                    var id = found.getUniqueId().append("test-template-invocation", "#1");
                    found.getParent().orElseThrow().addChild(create(id, engine.getConfiguration()));
                    found.removeFromHierarchy();
                }
            }
        }
        return FilterResult.included("detsim excludes nothing");
    }

    private TestDescriptor create(UniqueId id, JupiterConfiguration configuration) {
        var classes = test.owner().classes();
        try {
            return new TestMethodTestDescriptor(id, classes.getLast(), test.method(),
                    () -> classes.subList(0, classes.size() - 1), configuration);
        } catch (NoSuchMethodError e) {
            return createBeforeJUnit512(id, configuration);
        }
    }

    private TestDescriptor createBeforeJUnit512(UniqueId id, JupiterConfiguration configuration) {
        try {
            return TestMethodTestDescriptor.class
                    .getConstructor(UniqueId.class, Class.class, Method.class, JupiterConfiguration.class)
                    .newInstance(id, test.owner().type(), test.method(), configuration);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "Jupiter [%s] cannot run [%s]: expected JUnit 5.10 to 6.1. Add @Test beside @Simulation.".formatted(
                            TestMethodTestDescriptor.class.getPackage().getImplementationVersion(), test.reference()),
                    e);
        }
    }
}
