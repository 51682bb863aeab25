package dev.detsim.junit.engine;

import java.util.ArrayList;
import java.util.Set;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** Removes simulations from the tests of Jupiter and jqwik, which would run them outside a simulation. */
public final class SimulationFilter implements PostDiscoveryFilter {
    private static final Set<String> ENGINES = Set.of("junit-jupiter", "jqwik");

    @Override
    public FilterResult apply(TestDescriptor descriptor) {
        return isSimulation(descriptor) ? FilterResult.excluded("the detsim engine runs it")
                : FilterResult.included("not a simulation");
    }

    /** Returns whether Jupiter or jqwik has found a simulation. */
    public static boolean isSimulation(TestDescriptor descriptor) {
        if (!(descriptor.getSource().orElse(null) instanceof MethodSource source)) {
            return false;
        }
        var classes = new ArrayList<Class<?>>();
        for (var parent = descriptor.getParent(); parent.isPresent(); parent = parent.get().getParent()) {
            var segment = parent.get().getUniqueId().getLastSegment();
            if (segment.getType().equals("engine")) {
                return ENGINES.contains(segment.getValue()) && !classes.isEmpty()
                        && new SimulatedTest(TestClass.of(classes), source.getJavaMethod()).isMeant();
            }
            if (parent.get().getSource().orElse(null) instanceof ClassSource type
                    && !classes.contains(type.getJavaClass())) {
                classes.add(0, type.getJavaClass());
            }
        }
        return false;
    }
}
