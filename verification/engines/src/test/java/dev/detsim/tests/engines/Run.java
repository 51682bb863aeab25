package dev.detsim.tests.engines;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs samples as a build tool does, and records what the tool would learn. */
final class Run implements TestExecutionListener {
    private final List<String> events = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<TestIdentifier> discovered = new HashSet<>();
    private boolean ranPlainly;

    private Run() {
    }

    /** Runs samples without detsim. {@code samples} has the names of classes, methods or feature files, separated by spaces. */
    static Run plain(String samples) {
        return of(samples, Map.of());
    }

    /** Runs samples with one seed and without failure analysis, unless the options say otherwise. */
    static Run simulated(String samples, Map<String, String> options) {
        var all = new HashMap<>(
                Map.of("detsim.all", "true", "detsim.seeds", "1", "detsim.explain", "0", "detsim.races", "off"));
        all.putAll(options);
        return of(samples, all);
    }

    private static Run of(String samples, Map<String, String> parameters) {
        var run = new Run();
        System.clearProperty(Samples.RAN);
        LauncherFactory.create().execute(LauncherDiscoveryRequestBuilder.request()
                .selectors(Stream.of(samples.split(" ")).map(Run::selector).toList()).filters(methodFilter(samples))
                .configurationParameter("cucumber.glue", SuiteSamples.GLUE).configurationParameter("jqwik.database", "")
                .configurationParameters(parameters).build(), run);
        run.ranPlainly = System.getProperty(Samples.RAN) != null;
        return run;
    }

    private static DiscoverySelector selector(String sample) {
        return sample.endsWith(".feature") ? DiscoverySelectors.selectClasspathResource(SuiteSamples.FEATURES + sample)
                : DiscoverySelectors.selectClass(
                        Run.class.getPackageName() + "." + sample.replaceFirst("#.*", "").replace('.', '$'));
    }

    /** Filters methods by their names, as Surefire and Gradle do. */
    private static PostDiscoveryFilter methodFilter(String samples) {
        return test -> FilterResult.includedIf(!(test.getSource().orElse(null) instanceof MethodSource method)
                || !samples.contains(method.getClassName().replaceFirst(".*[.$]", "") + "#")
                || samples.contains("#" + method.getMethodName().replace(' ', '_')));
    }

    /** Returns one line for each event. */
    List<String> events() {
        return events;
    }

    /** Returns the text of each failure, with its causes. */
    List<String> failures() {
        return failures;
    }

    /** Returns whether a test that calls {@link Samples#pass} has run without simulation. */
    boolean ranPlainly() {
        return ranPlainly;
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        plan.getRoots().forEach(root -> discovered.addAll(plan.getDescendants(root)));
    }

    /** ScalaTest's engine also registers the tests that it has discovered. */
    @Override
    public void dynamicTestRegistered(TestIdentifier test) {
        if (!discovered.contains(test)) {
            note("registered", test);
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        note("started", test);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        note("skipped", test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        note(result.getStatus().toString(), test);
        if (result.getStatus() == TestExecutionResult.Status.FAILED) {
            failures.add(result.getThrowable().map(Run::text).orElse(""));
        }
    }

    private static String text(Throwable thrown) {
        return thrown + (thrown.getCause() == null ? "" : "\n" + text(thrown.getCause()));
    }

    private void note(String what, TestIdentifier test) {
        events.add("%s %s [%s, %s, %s]".formatted(what, test.getUniqueId(), test.getDisplayName(),
                test.getLegacyReportingName(), test.getType()));
    }
}
