package dev.detsim.tests.suite;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.Filter;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs classes as a build tool does, and writes down what it is told. */
final class Run implements TestExecutionListener {
    private final List<String> events = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();

    private Run() {
    }

    static Run of(Map<String, String> parameters, List<? extends DiscoverySelector> selectors, Filter<?>... filters) {
        var run = new Run();
        LauncherFactory.create().execute(request(parameters, selectors, filters), run);
        return run;
    }

    static LauncherDiscoveryRequest request(Map<String, String> parameters,
            List<? extends DiscoverySelector> selectors, Filter<?>... filters) {
        return LauncherDiscoveryRequestBuilder.request().selectors(selectors).filters(filters)
                .configurationParameters(parameters).build();
    }

    /** What the standard error stream gets meanwhile. */
    static String printed(Runnable task) {
        var before = System.err;
        var text = new ByteArrayOutputStream();
        System.setErr(new PrintStream(text, true, StandardCharsets.UTF_8));
        try {
            task.run();
        } finally {
            System.setErr(before);
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    /** One line for each event: what happened to which test. */
    List<String> events() {
        return events;
    }

    List<Throwable> failures() {
        return failures;
    }

    private void note(String what, TestIdentifier test) {
        events.add("%s %s [%s, %s, %s, %s, %s]".formatted(what, test.getUniqueId(), test.getDisplayName(),
                test.getLegacyReportingName(), test.getType(), test.getSource().orElse(null), test.getTags()));
    }

    @Override
    public void dynamicTestRegistered(TestIdentifier test) {
        note("registered", test);
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        note("started", test);
    }

    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        note("skipped for [" + reason + "]", test);
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        note(result.getStatus().toString(), test);
        result.getThrowable().filter(_ -> result.getStatus() == TestExecutionResult.Status.FAILED)
                .ifPresent(failures::add);
    }

    @Override
    public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
        note("reported " + entry.getKeyValuePairs(), test);
    }
}
