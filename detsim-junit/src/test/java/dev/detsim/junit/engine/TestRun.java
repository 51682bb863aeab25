package dev.detsim.junit.engine;

import dev.detsim.junit.entry.OpenSessions;
import dev.detsim.tests.junit.Observed;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * What a user sees of a test run, in a form that does not depend on the engine.
 *
 * @param tests  one line for each test, in the order of execution: its names, its tags and its result
 * @param events what the samples have noted, each once, because a failing seed runs again; sorted if there are several tests
 */
record TestRun(List<String> tests, List<String> events) {
    private static final Map<String, String> OPTIONS =
            Map.of("detsim.seeds", "1", "detsim.parallel", "1", "detsim.explain", "0",
                    "detsim.races", "off", "detsim.delays", "none");

    /** Runs the samples as simulations. */
    static TestRun simulated(List<Class<?>> samples, Map<String, String> parameters, Filter<?>... filters) {
        var request = LauncherDiscoveryRequestBuilder.request().selectors(DiscoverySelectors.selectClasses(samples))
                .filters(filters).configurationParameters(OPTIONS).configurationParameters(parameters).build();
        var config = LauncherConfig.builder().enableLauncherSessionListenerAutoRegistration(false)
                .addLauncherSessionListeners(new OpenSessions())
                .enableLauncherDiscoveryListenerAutoRegistration(parameters.containsKey("detsim.all")).build();
        var recorder = new Recorder();
        Observed.EVENTS.clear();
        LauncherFactory.create(config).execute(request, recorder);
        var tests = recorder.lines();
        var events = Observed.EVENTS.stream().map(event -> event.replace(" outside", "")).distinct();
        return new TestRun(tests, (tests.size() == 1 ? events : events.sorted()).toList());
    }

    /** Runs the same samples as plain tests. */
    static TestRun plain(List<Class<?>> samples, Map<String, String> parameters, Filter<?>... filters) {
        var thread = Thread.currentThread();
        var loader = thread.getContextClassLoader();
        var shared = System.getProperty("detsim.share", ""); // detsim.all changes it for the whole JVM.
        var copies = samples.stream().<Class<?>>map(PlainCopies::of).toList();
        thread.setContextClassLoader(copies.getFirst().getClassLoader());
        try {
            return simulated(copies, parameters, filters);
        } finally {
            thread.setContextClassLoader(loader);
            System.setProperty("detsim.share", shared);
        }
    }

    private static final class Recorder implements TestExecutionListener {
        private static final String PASSED = "passed";

        private final Map<String, TestIdentifier> tests = Collections.synchronizedMap(new LinkedHashMap<>());
        private final Map<String, String> results = Collections.synchronizedMap(new HashMap<>());

        @Override
        public void testPlanExecutionStarted(TestPlan plan) {
            plan.getRoots().forEach(root -> add(plan, root));
        }

        private void add(TestPlan plan, TestIdentifier test) {
            tests.put(test.getUniqueId(), test);
            plan.getChildren(test).forEach(child -> add(plan, child));
        }

        /** The dynamic tests of a factory have one result in a simulation. */
        @Override
        public void dynamicTestRegistered(TestIdentifier test) {
            if (!test.getUniqueId().contains("[dynamic-")) {
                tests.put(test.getUniqueId(), test);
            }
        }

        /** A dry run skips tests but not containers, and a factory is a container only to Jupiter. */
        @Override
        public void executionSkipped(TestIdentifier test, String reason) {
            results.put(test.getUniqueId(), reason.contains("dry-run") ? PASSED : "disabled: " + reason);
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            results.put(test.getUniqueId(), switch (result.getStatus()) {
                case SUCCESSFUL -> PASSED;
                // A condition that is evaluated inside a simulation aborts the test.
                case ABORTED -> ("aborted: " + result.getThrowable().orElseThrow().getMessage())
                        .replace("aborted: disabled: ", "disabled: ");
                case FAILED -> "failed: " + describe(result.getThrowable().orElseThrow());
            });
        }

        /** The report of a failing seed has the test's exception as its cause. */
        private static String describe(Throwable thrown) {
            var cause = thrown.getCause();
            var own = String.valueOf(thrown.getMessage()).startsWith("seed 0 failed") && cause != null ? cause : thrown;
            return own + ", suppressed " + Stream.of(own.getSuppressed()).map(Throwable::toString).toList();
        }

        List<String> lines() {
            var parents =
                    tests.values().stream().flatMap(test -> test.getParentId().stream()).collect(Collectors.toSet());
            return tests.values().stream().filter(test -> !parents.contains(test.getUniqueId()))
                    .filter(test -> test.getParentId().isPresent() || result(test).startsWith("failed"))
                    .map(test -> names(test) + " " + test.getTags().stream().map(TestTag::getName).sorted().toList()
                            + " " + result(test))
                    .toList();
        }

        /** Returns a test and its containers, innermost first. */
        private Stream<TestIdentifier> path(TestIdentifier test) {
            return Stream.concat(Stream.of(test), test.getParentId().map(tests::get).stream().flatMap(this::path));
        }

        /** The cases of a parameterized class lie below the method in a simulation, so only the class's own name is compared. */
        private List<String> names(TestIdentifier test) {
            var names = path(test).filter(one -> one.getParentId().isPresent()).map(TestIdentifier::getDisplayName)
                    .toList().reversed();
            return names.getFirst().contains("ParameterizedBy") ? names.subList(0, 1) : names;
        }

        /** A simulation includes its class's lifecycle, so the result of a container counts for its tests. A failure wins. */
        private String result(TestIdentifier test) {
            return path(test).map(one -> results.getOrDefault(one.getUniqueId(), PASSED))
                    .min(Comparator
                            .comparingInt(result -> result.startsWith("failed") ? 0 : result.equals(PASSED) ? 2 : 1))
                    .orElseThrow();
        }
    }
}
