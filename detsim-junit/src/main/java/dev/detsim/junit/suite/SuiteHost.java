package dev.detsim.junit.suite;

import static java.util.Objects.requireNonNull;

import dev.detsim.runner.jvm.launch.TestHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/** Simulates plain tests in a daemon. It has its own {@link Suites}, with copies of the trees that the test JVM has discovered. */
public final class SuiteHost implements TestHost {
    private final Map<String, String> parameters;
    private final Map<String, TestDescriptor> roots = new HashMap<>();
    private @Nullable Suites suites;

    /** Creates a host for JUnit's configuration parameters. */
    public SuiteHost(Map<String, String> parameters) {
        this.parameters = parameters;
    }

    @Override
    public byte[] exchange(byte[] request, UnaryOperator<byte[]> client, BooleanSupplier isCanceled) {
        SuiteMessage answer = new SuiteMessage.Nothing();
        switch (SuiteMessage.decode(request)) {
            case SuiteMessage.Trees trees -> suites = copy(trees);
            case SuiteMessage.FallBack(String name, long tests, String reason) ->
                requireNonNull(suites).fallBack(name, tests, reason);
            case SuiteMessage.Simulate(String root) -> {
                var run = requireNonNull(suites).runOf(requireNonNull(roots.get(root)));
                try (var events = new RelayedEvents(client)) {
                    answer = new SuiteMessage.Remaining(
                            run.simulate(events, isCanceled).stream().map(leaf -> leaf.getUniqueId().toString())
                                    .toList());
                }
            }
            case SuiteMessage other -> throw new IllegalStateException(other.toString());
        }
        return answer.encode();
    }

    private Suites copy(SuiteMessage.Trees trees) {
        var copy = Suites.inDaemon(LauncherDiscoveryRequestBuilder.request()
                .selectors(trees.selectedIds().stream().map(DiscoverySelectors::selectUniqueId).toList())
                .configurationParameters(parameters).build());
        for (var tree : trees.trees()) {
            var root = tree.root().toTree();
            roots.put(tree.root().id(), root);
            tree.engineClass().ifPresentOrElse(name -> copy.add(engine(name), root), () -> copy.by(root));
        }
        return copy;
    }

    private static TestEngine engine(String className) {
        return (TestEngine) ReflectionSupport.newInstance(
                ReflectionSupport.tryToLoadClass(className).getOrThrow(IllegalStateException::new));
    }

    @Override
    public List<Case> cases(String test) {
        throw new UnsupportedOperationException("plain tests have no cases");
    }

    @Override
    public List<String> run(Case test, BooleanSupplier isCanceled) {
        throw new UnsupportedOperationException("plain tests have no cases");
    }

    @Override
    public void close() {
        if (suites != null) {
            suites.end();
        }
    }
}
