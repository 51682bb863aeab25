package dev.detsim.junit.suite;

import dev.detsim.runner.launch.BuildMemory;
import dev.detsim.runner.launch.GradleWorker;
import dev.detsim.runner.search.TestIndex;
import dev.detsim.runner.verdict.TestResult;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;

/**
 * Remembers which plain tests shared a world with one that failed. A build tool reruns only the failed test, but without the others, the
 * failing seed would give a different run.
 *
 * @param tests the IDs of the selected test methods of a class
 */
record FailedWorlds(Suites suites, List<String> tests) {
    /** Returns the selections in which these tests failed earlier in this build; none unless this can be a rerun. */
    List<List<String>> earlier(TestDescriptor top) {
        boolean selectsById = !suites.dynamic(top.getUniqueId().toString()).isEmpty();
        return !selectsById && !GradleWorker.isThisJvm() ? List.of()
                : tests.stream().map(this::key).map(BuildMemory::get).filter(text -> !text.isEmpty()).distinct()
                        .map(text -> Stream.of(text.split("\0")).skip(1).toList()).toList();
    }

    /** Remembers the selection in which each test has failed. */
    void record(TestResult result) {
        result.tests()
                .forEach((id, verdict) -> tests.stream()
                        .filter(test -> verdict.outcome().isFailed() && TestIndex.areRelated(id, test))
                        .forEach(test -> BuildMemory.put(key(test),
                                "tests\0" + String.join("\0", ((SuiteClass) verdict.source().subject()).tests()))));
    }

    private String key(String test) {
        return "world " + test + suites.options();
    }
}
