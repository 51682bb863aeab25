package dev.detsim.junit.suite;

import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.KnownFailure;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.search.TestIndex;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.UniqueId;

/** The results of the tests and containers of one {@link TestUnit}, from its worlds and from the plain run of its refused tests. */
final class ClassResults {
    private final TestDescriptor top;
    private final TestResult judged;
    private final Map<String, Result> results = new LinkedHashMap<>();
    /** The IDs whose results have been reported. */
    private final Set<String> reported = new HashSet<>();

    ClassResults(TestDescriptor top, TestResult judged) {
        this.top = top;
        this.judged = judged;
        judged.tests().forEach((id, verdict) -> {
            addContainersOf(UniqueId.parse(id));
            results.put(id, Result.of(verdict));
        });
    }

    /** A dynamic container has no verdict if one of its tests has ended every run, but that test cannot be reported without it. */
    private void addContainersOf(UniqueId test) {
        var parent = test.removeLastSegment();
        if (parent.hasPrefix(top.getUniqueId()) && !judged.tests().containsKey(parent.toString())
                && LastingId.selects(parent.toString()) && top.findByUniqueId(parent).isEmpty()) {
            addContainersOf(parent);
            results.putIfAbsent(parent.toString(), Result.ofUnfinishedContainer(parent.getLastSegment().getValue()));
        }
    }

    void addPlain(Map<String, Result> plain) {
        plain.forEach((id, result) -> results.merge(id, result, Result::and));
    }

    /** Returns the outermost node of the unit. */
    TestDescriptor top() {
        return top;
    }

    /** Returns the result of a test or container; empty if no run has reached it. */
    Optional<Result> of(UniqueId id) {
        reported.add(LastingId.of(id));
        return Optional.ofNullable(results.get(LastingId.of(id)));
    }

    /** Returns the failure outside all tests, or else a failure that has not been reported so far. */
    Optional<Throwable> failure() {
        return Optional.of(judged.whole().outcome()).filter(TestOutcome::isFailed).flatMap(TestOutcome::thrown)
                .or(() -> results.entrySet().stream()
                        .filter(test -> test.getValue().isFailed() && !reported.contains(test.getKey())).findFirst()
                        .flatMap(test -> test.getValue().thrown()));
    }

    /** Returns whether the engine has neither reported a test, nor failed or skipped a container. */
    boolean isEmpty() {
        return !hasFailed() && judged.whole().source().known(Check.SEEDS).isEmpty()
                && results.values().stream()
                        .noneMatch(result -> result.about().type().isTest() || result.thrown().isPresent());
    }

    boolean hasFailedInWorld() {
        return judged.hasFailed();
    }

    /** Returns the number of subjects that were not refused, and at least 1. */
    int worlds() {
        return Math.max(1, (int) judged.records().stream().filter(record -> record.refusal().isEmpty()).count());
    }

    private boolean hasFailed() {
        return judged.hasFailed() || results.values().stream().anyMatch(Result::isFailed);
    }

    /** Returns whether a test, or anything in a container, has failed. Such a node must not be skipped. */
    boolean hasFailureIn(String node) {
        return results.entrySet().stream()
                .anyMatch(test -> test.getValue().isFailed() && (test.getKey() + "/").startsWith(node + "/"));
    }

    /** Returns whether a test has passed in a simulation, and the baseline has excused no failure in it or around it. */
    boolean hasPassed(String test) {
        var verdict = judged.tests().get(test);
        return verdict != null && verdict.outcome() instanceof TestOutcome.Passed
                && judged.records().stream()
                        .flatMap(record -> Stream.of(Check.values())
                                .flatMap(check -> record.known(check).keySet().stream()))
                        .map(KnownFailure::test)
                        .noneMatch(known -> known.equals(TestRecord.WHOLE) || TestIndex.areRelated(known, test));
    }

    /** Returns whether anything in a container has ended. */
    boolean hasAnyIn(UniqueId container) {
        var inside = LastingId.of(container) + "/";
        return results.keySet().stream().anyMatch(id -> id.startsWith(inside));
    }

    /** Returns the children that a node has registered while it ran, in their order. */
    List<UniqueId> dynamic(TestDescriptor node) {
        var known = node.getChildren().stream().map(child -> LastingId.of(child.getUniqueId()))
                .collect(Collectors.toSet());
        var inside = LastingId.of(node.getUniqueId()) + "/";
        return results.keySet().stream()
                .filter(id -> id.startsWith(inside) && id.indexOf('/', inside.length()) < 0 && !known.contains(id))
                .map(UniqueId::parse).toList();
    }
}
