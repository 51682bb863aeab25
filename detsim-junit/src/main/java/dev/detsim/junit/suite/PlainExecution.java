package dev.detsim.junit.suite;

import dev.detsim.junit.engine.DetsimEngine;
import java.lang.reflect.Method;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.support.ModifierSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.EngineExecutionListener;
import org.junit.platform.engine.ExecutionRequest;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * Lets an engine run the tests that were not simulated. They share one execution, so that the engine's own set-up, teardown and resources
 * work as they do without detsim.
 *
 * @param discovery the request that the build has made
 */
record PlainExecution(TestEngine engine, LauncherDiscoveryRequest discovery, ExecutionRequest request) {
    /** Runs these leaves of the engine's tree, and removes all others from it. */
    void run(Set<TestDescriptor> leaves, EngineExecutionListener listener) {
        var root = request.getRootTestDescriptor();
        boolean isNarrowed = retain(root, leaves);
        engine.execute(with(isNarrowed && root.mayRegisterTests() ? rediscover(root) : root, listener));
    }

    /** Returns whether a node was removed. */
    private static boolean retain(TestDescriptor parent, Set<TestDescriptor> leaves) {
        boolean isNarrowed = false;
        for (var child : List.copyOf(parent.getChildren())) {
            if (!TestTree.isIdleEngine(child) && TestTree.leaves(child).noneMatch(leaves::contains)) {
                parent.removeChild(child);
                isNarrowed = true;
            } else {
                isNarrowed |= retain(child, leaves);
            }
        }
        return isNarrowed;
    }

    /** An engine that may add classes while it runs would add the removed ones again. */
    private TestDescriptor rediscover(TestDescriptor root) {
        return engine.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(root.getChildren().stream().map(top -> DiscoverySelectors.selectUniqueId(top.getUniqueId()))
                        .toList())
                .filters(discovery.getPostDiscoveryFilters().toArray(PostDiscoveryFilter[]::new))
                .configurationParameters(DetsimEngine.parameters(request.getConfigurationParameters())).build(),
                root.getUniqueId());
    }

    /** Copies the request through its longest factory method, whose parameters differ between the versions of JUnit. */
    private ExecutionRequest with(TestDescriptor root, EngineExecutionListener listener) {
        Method factory = Stream.of(ExecutionRequest.class.getMethods())
                .filter(method -> ModifierSupport.isStatic(method) && method.getName().equals("create"))
                .max(Comparator.comparingInt(Method::getParameterCount)).orElseThrow();
        Object[] arguments = Stream.of(factory.getParameterTypes())
                .map(type -> type == TestDescriptor.class ? root
                        : type == EngineExecutionListener.class ? listener : part(type))
                .toArray();
        return (ExecutionRequest) Objects.requireNonNull(ReflectionSupport.invokeMethod(factory, null, arguments));
    }

    private Object part(Class<?> type) {
        Method getter = Stream.of(ExecutionRequest.class.getMethods())
                .filter(method -> method.getParameterCount() == 0 && method.getReturnType() == type).findFirst()
                .orElseThrow();
        return Objects.requireNonNull(ReflectionSupport.invokeMethod(getter, request));
    }
}
