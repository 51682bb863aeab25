package dev.detsim.junit.plain;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.runner.Description;
import org.junit.runner.JUnitCore;
import org.junit.runner.Request;
import org.junit.runner.manipulation.Filter;
import org.junit.runner.notification.Failure;
import org.junit.runner.notification.RunListener;

/** Runs tests with a version of JUnit 4 that the Vintage engine refuses. Like that engine, it identifies a test by its display name. */
final class OldJUnit extends RunListener {
    private final List<UniqueId> tests;
    private final Map<UniqueId, TestExecutionResult> results = new LinkedHashMap<>();

    private OldJUnit(List<UniqueId> tests) {
        this.tests = tests;
    }

    /** Runs the tests with these IDs, which are all of one class, and returns their results. */
    static Map<UniqueId, TestExecutionResult> run(List<UniqueId> tests) throws ClassNotFoundException {
        OldJUnit listener = new OldJUnit(tests);
        Class<?> type = Class.forName(tests.get(0).getSegments().get(1).getValue(), false,
                OldJUnit.class.getClassLoader());
        JUnitCore junit = new JUnitCore();
        junit.addListener(listener);
        junit.run(Request.aClass(type).filterWith(new Selection(tests)));
        return listener.results;
    }

    /** The filter for some tests. */
    static final class Selection extends Filter {
        private final List<UniqueId> tests;

        Selection(List<UniqueId> tests) {
            this.tests = tests;
        }

        @Override
        public boolean shouldRun(Description node) {
            return tests.stream().anyMatch(id -> isIn(id, node));
        }

        @Override
        public String describe() {
            return tests.toString();
        }
    }

    private static boolean isIn(UniqueId test, Description node) {
        return test.getSegments().get(test.getSegments().size() - 1).getValue().equals(node.getDisplayName())
                || node.getChildren().stream().anyMatch(child -> isIn(test, child));
    }

    @Override
    public void testFailure(Failure failure) {
        tests.stream().filter(id -> isIn(id, failure.getDescription()))
                .forEach(id -> results.put(id, TestExecutionResult.failed(failure.getException())));
    }

    @Override
    public void testAssumptionFailure(Failure failure) {
        end(failure.getDescription(), TestExecutionResult.aborted(failure.getException()));
    }

    @Override
    public void testIgnored(Description node) {
        end(node, TestExecutionResult.aborted(null));
    }

    @Override
    public void testFinished(Description node) {
        end(node, TestExecutionResult.successful());
    }

    private void end(Description node, TestExecutionResult result) {
        tests.stream().filter(id -> isIn(id, node)).forEach(id -> results.putIfAbsent(id, result));
    }
}
