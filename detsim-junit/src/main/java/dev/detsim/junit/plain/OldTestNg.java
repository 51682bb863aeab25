package dev.detsim.junit.plain;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.testng.ITestResult;
import org.testng.TestListenerAdapter;
import org.testng.TestNG;
import org.testng.xml.XmlClass;
import org.testng.xml.XmlInclude;
import org.testng.xml.XmlSuite;
import org.testng.xml.XmlTest;

/** Runs tests with a version of TestNG that its engine for the JUnit Platform refuses. */
final class OldTestNg {
    private OldTestNg() {
    }

    /** Runs the methods with these IDs, and returns one result for all invocations of each. */
    @SuppressWarnings("deprecation") // Old versions have only this overload of addListener.
    static Map<UniqueId, TestExecutionResult> run(List<UniqueId> methods) {
        Map<String, XmlClass> classes = new LinkedHashMap<>();
        for (UniqueId id : methods) {
            classes.computeIfAbsent(classOf(id), name -> new XmlClass(name)).getIncludedMethods()
                    .add(new XmlInclude(nameOf(id)));
        }
        XmlSuite suite = new XmlSuite();
        XmlTest test = new XmlTest(suite);
        test.setName("detsim");
        test.setXmlClasses(new ArrayList<>(classes.values()));
        TestListenerAdapter ended = new TestListenerAdapter();
        TestNG testNg = new TestNG(false);
        testNg.setXmlSuites(Collections.singletonList(suite));
        testNg.setVerbose(0);
        testNg.addListener((Object) ended);
        testNg.run();
        Map<UniqueId, TestExecutionResult> results = new LinkedHashMap<>();
        methods.forEach(id -> resultOf(id, ended).ifPresent(result -> results.put(id, result)));
        return results;
    }

    /** A failed set-up or teardown fails every method, because TestNG would only skip them. */
    private static Optional<TestExecutionResult> resultOf(UniqueId id, TestListenerAdapter ended) {
        Optional<ITestResult> failed =
                Stream.concat(of(id, ended.getFailedTests()), ended.getConfigurationFailures().stream()).findFirst();
        if (failed.isPresent()) {
            return Optional.of(TestExecutionResult.failed(failed.get().getThrowable()));
        }
        return of(id, ended.getPassedTests()).findAny().isPresent() ? Optional.of(TestExecutionResult.successful())
                : of(id, ended.getSkippedTests()).findFirst()
                        .map(skipped -> TestExecutionResult.aborted(skipped.getThrowable()));
    }

    private static Stream<ITestResult> of(UniqueId id, List<ITestResult> results) {
        return results.stream().filter(result -> result.getTestClass().getName().equals(classOf(id))
                && result.getMethod().getMethodName().equals(nameOf(id)));
    }

    private static String classOf(UniqueId method) {
        return method.getSegments().get(1).getValue();
    }

    private static String nameOf(UniqueId method) {
        return method.getSegments().get(2).getValue().replaceFirst("\\(.*", "");
    }
}
