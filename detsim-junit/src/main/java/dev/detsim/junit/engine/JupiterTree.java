package dev.detsim.junit.engine;

import java.lang.reflect.AnnotatedElement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestEngine;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;

/**
 * The display names and the order that Jupiter's own discovery gives to simulations. A class or method is identified by its path: the
 * test classes around it, outermost first, and then the element itself.
 */
final class JupiterTree {
    private final Map<List<AnnotatedElement>, Entry> entries = new HashMap<>();

    private record Entry(int position, String name) {
    }

    /** The tree stays empty if Jupiter is missing, too old, or fails. Jupiter reports such a failure in its own discovery. */
    JupiterTree(List<DiscoverySelector> selectors, ConfigurationParameters parameters) {
        try {
            var request = LauncherDiscoveryRequestBuilder.request().selectors(selectors)
                    .parentConfigurationParameters(parameters).enableImplicitConfigurationParameters(false).build();
            ServiceLoader.load(TestEngine.class).stream()
                    .filter(engine -> engine.type().getName().equals(Jupiter.ENGINE))
                    .map(ServiceLoader.Provider::get)
                    .forEach(engine -> add(engine.discover(request, UniqueId.forEngine(engine.getId())), List.of()));
        } catch (RuntimeException | LinkageError e) {
            entries.clear();
        }
    }

    private void add(TestDescriptor descriptor, List<AnnotatedElement> parent) {
        var path = new ArrayList<>(parent);
        var source = descriptor.getSource().orElse(null);
        if (source instanceof ClassSource type) {
            path.add(type.getJavaClass());
        } else if (source instanceof MethodSource method) {
            path.add(method.getJavaMethod());
        }
        entries.putIfAbsent(path, new Entry(entries.size(), descriptor.getDisplayName()));
        descriptor.getChildren().forEach(child -> add(child, path));
    }

    /** Returns the display name; empty for an element that Jupiter does not run, such as a jqwik property. */
    Optional<String> name(List<AnnotatedElement> path) {
        return Optional.ofNullable(entries.get(path)).map(Entry::name);
    }

    /** Returns the position in the order of execution. Elements that Jupiter does not run come last. */
    int position(List<AnnotatedElement> path) {
        return Optional.ofNullable(entries.get(path)).map(Entry::position).orElse(Integer.MAX_VALUE);
    }
}
