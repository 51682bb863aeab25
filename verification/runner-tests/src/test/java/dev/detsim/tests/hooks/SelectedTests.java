package dev.detsim.tests.hooks;

import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs the tests that its arguments name, in that order. It exits with 1 at the first that fails or does not exist. */
final class SelectedTests {
    private SelectedTests() {
    }

    public static void main(String[] args) throws ClassNotFoundException {
        Launcher launcher = LauncherFactory.create();
        for (String name : args) {
            SummaryGeneratingListener listener = new SummaryGeneratingListener();
            launcher.execute(LauncherDiscoveryRequestBuilder.request().selectors(selectors(name))
                    .filters(TagFilter.excludeTags("proof")).build(), listener);
            var summary = listener.getSummary();
            if (summary.getTotalFailureCount() > 0 || summary.getTestsSucceededCount() == 0) {
                System.out.println("[" + name + "] has failed, or selects no test");
                summary.getFailures().forEach(failure -> failure.getException().printStackTrace());
                System.exit(1);
            }
        }
        System.exit(0);
    }

    private static List<? extends DiscoverySelector> selectors(String name) throws ClassNotFoundException {
        String[] parts = name.split("#");
        Class<?> type = Class.forName("dev.detsim.tests." + parts[0], false, SelectedTests.class.getClassLoader());
        return parts.length == 1 ? List.of(DiscoverySelectors.selectClass(type))
                : Stream.of(type.getDeclaredMethods()).filter(method -> method.getName().equals(parts[1]))
                        .map(method -> DiscoverySelectors.selectMethod(type, method)).toList();
    }
}
