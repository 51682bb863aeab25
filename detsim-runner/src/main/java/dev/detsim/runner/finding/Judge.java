package dev.detsim.runner.finding;

import static java.util.Objects.requireNonNull;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/**
 * Turns records into verdicts, by these rules in this order:
 *
 * <ol>
 * <li>An error fails the test.
 * <li>A shard leaves everything else to the merge step.
 * <li>A finding fails the test, whatever else has happened.
 * <li>A test whose checks were canceled is aborted.
 * <li>A test passes if it has passed in a seed. A sweep that ended in a refusal is no evidence, because its other checks did not run.
 * <li>Any other test is aborted.
 * </ol>
 */
public final class Judge {
    private final List<TestRecord> records;
    private final Map<TestRecord, List<Occurrence>> findings = new HashMap<>();
    private final Map<TestRecord, Map<String, Evidence>> evidence = new HashMap<>();

    private Judge(List<TestRecord> records) {
        this.records = records;
        records.forEach(record -> {
            findings.put(record, record.findings().failingRuns());
            evidence.put(record, record.evidence());
        });
    }

    /**
     * Judges the records of one simulation, or of the parts of one plain test class. There must be at least one.
     *
     * @param isSelected tells whether the test framework expects a result for a test ID. A failure of any other test fails the class
     */
    public static TestResult judge(List<TestRecord> records, Predicate<String> isSelected) {
        return new Judge(List.copyOf(records)).result(isSelected);
    }

    private TestResult result(Predicate<String> isSelected) {
        var refusals = records.stream().filter(record -> !record.isShard()).flatMap(record -> record.refusal().stream())
                .toList();
        var all = ids().map(this::verdict).toList();
        var tests = new LinkedHashMap<String, TestResult.Verdict>();
        all.stream().filter(verdict -> isSelected.test(verdict.id()))
                .filter(verdict -> verdict.outcome().isFailed() || !verdict.isTest()
                        || refusals.stream().noneMatch(refusal -> refusal.appliesTo(verdict.id())))
                .forEach(verdict -> tests.put(verdict.id(), verdict));
        var result = new TestResult(verdict(TestRecord.WHOLE), Collections.unmodifiableMap(tests), refusals, records);
        return result.hasFailed() ? result
                : all.stream().filter(unselected -> unselected.outcome().isFailed()).findFirst()
                        .map(failed -> new TestResult(failed, result.tests(), refusals, records)).orElse(result);
    }

    private Stream<String> ids() {
        return records.stream().flatMap(record -> Stream.concat(evidenceIn(record).keySet().stream(),
                findingsIn(record).flatMap(finding -> finding.failures().keySet().stream())))
                .distinct().filter(id -> !id.equals(TestRecord.WHOLE));
    }

    private TestResult.Verdict verdict(String id) {
        var seen = records.stream().map(record -> evidence(record, id)).reduce(Evidence.NONE, Evidence::and);
        // A dependence on the order of tests explains a failure that the test may also have in its usual order.
        var failing = records.stream().filter(record -> failure(record, id).isPresent())
                .sorted(Comparator.comparing(record -> record.subject().orderDependence().isEmpty())).toList();
        if (!failing.isEmpty()) {
            var source = failing.getFirst();
            var outcome = source.isShard() && error(source, id).isEmpty() ? new TestOutcome.Deferred()
                    : new TestOutcome.Failed(failure(source, id).orElseThrow());
            return new TestResult.Verdict(id, outcome, seen, source,
                    failing.stream().flatMap(record -> findingsOf(record, id)).toList());
        }
        var source =
                records.stream().filter(record -> evidence(record, id).isSwept()).findFirst().orElse(records.getLast());
        var deferred = new TestResult.Verdict(id, new TestOutcome.Deferred(), seen, source, List.of());
        return source.isShard() || (!deferred.isTest() && !seen.isSwept()) ? deferred
                : new TestResult.Verdict(id, withoutFailure(source, seen), seen, source, List.of());
    }

    private static TestOutcome withoutFailure(TestRecord source, Evidence seen) {
        var canceled = source.checks().stream().filter(check -> check.status() == StopReason.CANCELED).findFirst();
        if (canceled.isPresent()) {
            return new TestOutcome.Aborted(
                    new TestAbortedException(canceled.get().reason().orElseGet(canceled.get()::text)));
        }
        return seen.passingSeed().isPresent() ? new TestOutcome.Passed(seen.passingSeed().getAsLong())
                : new TestOutcome.Aborted(seen.abort()
                        .orElseGet(() -> new TestAbortedException("not run: no seed has completed this test")));
    }

    private Optional<Throwable> failure(TestRecord record, String id) {
        return error(record, id).or(() -> findingsOf(record, id).findFirst()
                .map(first -> record.explanation(id).map(TestRecord.Report::error).orElse(first.failureOf(id))));
    }

    private static Optional<Throwable> error(TestRecord record, String id) {
        return record.errors().stream().findFirst().filter(_ -> id.equals(TestRecord.WHOLE));
    }

    private Evidence evidence(TestRecord record, String id) {
        var own = evidenceIn(record).getOrDefault(id, Evidence.NONE);
        return record.refusal().isEmpty() ? own
                : new Evidence(own.about(), false, OptionalLong.empty(), Optional.empty());
    }

    private Map<String, Evidence> evidenceIn(TestRecord record) {
        return requireNonNull(evidence.get(record));
    }

    private Stream<Occurrence> findingsOf(TestRecord record, String id) {
        return findingsIn(record).filter(finding -> finding.failures().containsKey(id));
    }

    private Stream<Occurrence> findingsIn(TestRecord record) {
        return requireNonNull(findings.get(record)).stream();
    }
}
