package dev.detsim.junit.suite;

import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.launch.BuildMemory;
import dev.detsim.runner.jvm.launch.GradleWorker;
import dev.detsim.runner.search.TestIndex;
import java.util.List;
import java.util.Optional;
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
    List<SuiteClass> earlier(TestDescriptor top, SuiteClass selection) {
        boolean selectsById = !suites.dynamic(top.getUniqueId().toString()).isEmpty();
        return !selectsById && !GradleWorker.isThisJvm() ? List.of()
                : tests.stream().map(this::key).map(BuildMemory::get).filter(text -> !text.isEmpty()).distinct()
                        .map(text -> decode(text, selection)).toList();
    }

    /** Returns the earlier classes and the IDs of the tests. The search for order-dependent tests finds its own earlier tests again. */
    private static String encode(SuiteClass suite) {
        var before = suite.orderDependence().isPresent() ? List.<String>of() : suite.before();
        return "after," + String.join(",", before) + "\0" + String.join("\0", suite.tests());
    }

    private static SuiteClass decode(String text, SuiteClass selection) {
        var parts = List.of(text.split("\0"));
        var before = Stream.of(parts.getFirst().split(",")).skip(1).toList();
        return selection.selecting(parts.subList(1, parts.size()))
                .ordered(new SuiteClass.Order(before, Optional.empty()));
    }

    /** Remembers the selection in which each test has failed. */
    void record(TestResult result) {
        result.tests()
                .forEach((id, verdict) -> tests.stream()
                        .filter(test -> verdict.outcome().isFailed() && TestIndex.areRelated(id, test))
                        .forEach(test -> BuildMemory.put(key(test),
                                encode((SuiteClass) verdict.source().subject()))));
    }

    private String key(String test) {
        return "world " + test + suites.options();
    }
}
