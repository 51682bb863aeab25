package dev.detsim.tests.jvm;

import java.util.Map;
import java.util.TreeMap;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the search of error handling in this JVM. */
public final class ErrorSearch {
    private ErrorSearch() {
    }

    /** Returns the report of each test method that a finding fails, even a weak one. The others have an empty text. */
    public static Map<String, String> reports(Class<?> samples, Class<?> mainCode) {
        var request = LauncherDiscoveryRequestBuilder.request().filters(EngineFilter.excludeEngines("jqwik"))
                .selectors(DiscoverySelectors.selectClass(samples));
        Map.of("enumerate", "error-handling", "main", mainCode.getName(), "symptoms", "fail", "seeds", "1", "explain",
                "0",
                "races", "off", "delays", "none", "date", "2026-01-15")
                .forEach((name, value) -> request.configurationParameter("detsim." + name, value));
        var reports = new TreeMap<String, String>();
        LauncherFactory.create().execute(request.build(), new TestExecutionListener() {
            @Override
            public void executionFinished(TestIdentifier test, TestExecutionResult result) {
                if (test.isTest() || result.getThrowable().isPresent()) {
                    reports.put(test.getDisplayName().replaceFirst("\\(.*", ""),
                            result.getThrowable().map(Throwable::toString).orElse(""));
                }
            }
        });
        return reports;
    }
}
