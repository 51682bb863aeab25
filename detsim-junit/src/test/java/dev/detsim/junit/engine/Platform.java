package dev.detsim.junit.engine;

import dev.detsim.junit.entry.OpenSessions;
import dev.detsim.tests.junit.Observed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs tests with all engines and services, as a build tool does. */
final class Platform {
    final Map<String, String> options =
            new HashMap<>(Map.of("detsim.parallel", "1", "detsim.explain", "0", "detsim.races", "off"));

    /** The outcome of one test or container. */
    record Ended(String id, String name, TestExecutionResult result) {
        String error() {
            return result.getThrowable().orElseThrow().toString();
        }

        @Override
        public String toString() {
            return name + " " + result.getStatus();
        }
    }

    /** Returns all tests, and the containers that did not succeed. */
    List<Ended> run(DiscoverySelector... selectors) {
        Observed.EVENTS.clear();
        var ended = new ArrayList<Ended>();
        var request =
                LauncherDiscoveryRequestBuilder.request().selectors(selectors).configurationParameters(options).build();
        var config = LauncherConfig.builder().enableLauncherSessionListenerAutoRegistration(false)
                .addLauncherSessionListeners(new OpenSessions())
                .enableLauncherDiscoveryListenerAutoRegistration(options.containsKey("detsim.all")).build();
        LauncherFactory.create(config).execute(request, new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                    ended.add(new Ended(test.getUniqueId(), test.getDisplayName(), result));
                }
            }
        });
        return ended;
    }

    static DiscoverySelector method(Class<?> type, String name) {
        return DiscoverySelectors.selectMethod(type,
                Stream.of(type.getDeclaredMethods()).filter(method -> method.getName().equals(name)).findFirst()
                        .orElseThrow());
    }
}
