package dev.detsim.junit.suite;

import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.jvm.PlainJvm;
import dev.detsim.runner.jvm.ProjectResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.opentest4j.TestAbortedException;

/** Runs the tests that an upgrade or the agent breaks in another JVM, on the project's own JDK and libraries. */
final class ProjectFallback {
    private ProjectFallback() {
    }

    /** Returns the results of a selection of tests. A test without a result fails, because that JVM may have crashed. */
    static Map<String, Result> run(SuiteClass selection) {
        var results = new LinkedHashMap<String, Result>();
        for (var ended : PlainJvm.runAsProject(selection, System.getProperties(), System.out)) {
            String id = LastingId.of(ended.id());
            if (UniqueId.parse(id).getSegments().size() == 1) {
                ended.thrown().ifPresent(thrown -> results.put(TestRecord.WHOLE, Result.ofEngine(thrown)));
            } else if (selection.includes(id)) {
                results.put(id, resultOf(ended));
            }
        }
        for (String test : selection.tests()) {
            if (!results.containsKey(test) && results.entrySet().stream()
                    .noneMatch(
                            outer -> test.startsWith(outer.getKey() + "/") && outer.getValue().thrown().isPresent())) {
                results.put(test, resultOf(new ProjectResult(test, test, test, true, false,
                        Optional.of(
                                new AssertionError("the run on the project's own JDK has no result for this test")))));
            }
        }
        return results;
    }

    private static Result resultOf(ProjectResult ended) {
        var result = ended.isSkipped()
                ? TestExecutionResult.aborted(new TestAbortedException(ended.thrown().map(Object::toString).orElse("")))
                : ended.thrown().map(TestExecutionResult::failed).orElseGet(TestExecutionResult::successful);
        return new Result(result, new About(new About.Names(ended.displayName(), ended.legacyName()),
                ended.isTest() ? TestDescriptor.Type.TEST : TestDescriptor.Type.CONTAINER, Optional.empty(),
                Optional.empty(), false, List.of()));
    }
}
