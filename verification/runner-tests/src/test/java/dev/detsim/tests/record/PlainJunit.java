package dev.detsim.tests.record;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs a test class some times, as a build does, and prints how each of its tests failed. */
final class PlainJunit {
    private PlainJunit() {
    }

    public static void main(String[] args) {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(args[0])).build();
        for (int i = 0; i < Integer.parseInt(args[1]); i++) {
            var listener = new SummaryGeneratingListener();
            LauncherFactory.create().execute(request, listener);
            var summary = listener.getSummary();
            System.out.println(summary.getTestsSucceededCount() + " passed");
            summary.getFailures().forEach(failure -> System.out.println("failed: "
                    + String.valueOf(failure.getException().getMessage()).replaceAll("\\s+", " ")));
        }
    }
}
