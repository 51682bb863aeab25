package dev.detsim.runner.finding;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.common.exchange.Diagnosis;
import dev.detsim.runner.common.exchange.SummaryRow;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The record of one subject: the checks that were asked for, those that ran, and its findings. Facts can only be added. The record decides
 * nothing; see {@link Judge}. It is thread-safe.
 */
public final class TestRecord {
    /** The ID of the subject itself, as opposed to those of its tests. */
    public static final String WHOLE = "";

    /** Maximum number of a check's distinct known failures whose messages are kept. */
    private static final int MOST_KNOWN = 10_000;

    private final Subject subject;
    private final boolean isShard;
    private final Set<Check> requested = new LinkedHashSet<>();
    private final Set<Check> routine = EnumSet.noneOf(Check.class);
    private final Map<Check, Coverage> coverage = new EnumMap<>(Check.class);
    private final List<Coverage> gaps = new ArrayList<>();
    private final Map<Check, Long> runs = new EnumMap<>(Check.class);
    private final Map<Check, Double> progress = new EnumMap<>(Check.class);
    private final Map<String, Evidence> evidence = new LinkedHashMap<>();
    private final Findings findings = new Findings();
    private final List<Throwable> errors = new ArrayList<>();
    private final Map<String, Report> reports = new HashMap<>();
    private final Map<Check, Map<KnownFailure, Long>> known = new EnumMap<>(Check.class);
    private final List<FailurePart> otherCauses = new ArrayList<>();
    private final PassingRuns passing = new PassingRuns();
    private Optional<String> effectOfRaces = Optional.empty();
    private Optional<Refusal> refusal = Optional.empty();

    /** The report of a test's first failure, as the exception that a test framework shows, the class of that failure, and its cause. */
    public record Report(Throwable error, Diagnosis diagnosis, Optional<SummaryRow.Group> group) {
        /** Creates the report on a failure whose cause cannot be compared with others. */
        public Report(Throwable error, Diagnosis diagnosis) {
            this(error, diagnosis, Optional.empty());
        }
    }

    /** Creates an empty record. The findings of a shard are left to the merge step. */
    public TestRecord(Subject subject, boolean isShard) {
        this.subject = subject;
        this.isShard = isShard;
    }

    /** Notes a check that was asked for. No test passes until its coverage is added. */
    public synchronized void request(Check check) {
        requested.add(check);
    }

    /** Notes a check that every test gets without asking. */
    public synchronized void requestByDefault(Check check) {
        request(check);
        routine.add(check);
    }

    /** Notes the end of a check. */
    public synchronized void add(Coverage ended) {
        requested.add(ended.check());
        coverage.putIfAbsent(ended.check(), ended);
    }

    /** Notes tests that a check has left out, although it has ended normally. */
    public synchronized void addGap(Coverage gap) {
        gaps.add(gap);
    }

    /** Notes the fraction of its work that a check has done, if it can tell. */
    public synchronized void addProgress(Check check, double fraction) {
        progress.put(check, fraction);
    }

    /** Returns that fraction. */
    public synchronized Optional<Double> progress(Check check) {
        return Optional.ofNullable(progress.get(check));
    }

    /** Counts a run of a check. */
    public synchronized void countRun(Check check) {
        runs.merge(check, 1L, Long::sum);
    }

    /** Adds what a run has shown about a test. */
    public synchronized void add(String test, Evidence more) {
        evidence.merge(test, more, Evidence::and);
    }

    /** Counts runs of a check that had a known failure. */
    public synchronized void add(Check check, KnownFailure failure, long runs) {
        var counts = known.computeIfAbsent(check, _ -> new LinkedHashMap<>());
        counts.merge(counts.size() < MOST_KNOWN || counts.containsKey(failure) ? failure : failure.withoutMessages(),
                runs, Long::sum);
    }

    /** Adds a cause that a failure of this record has in a seed after the end of the sweep. */
    public synchronized void addCause(FailurePart part) {
        otherCauses.add(part);
    }

    /** Returns the parts of its failures that a given baseline could excuse, but does not. */
    public synchronized List<FailurePart> missing() {
        return Stream.concat(findings.failingRuns().stream().flatMap(run -> run.missing().stream()),
                otherCauses.stream()).toList();
    }

    /** Returns the symptoms of the passing seeds, and of the passing runs of a search by call site. */
    public PassingRuns passingSeeds() {
        return passing;
    }

    /** Adds the lines that say whether stale reads can fail the test, for the report on its races. */
    public synchronized void addEffectOfRaces(String lines) {
        effectOfRaces = effectOfRaces.or(() -> Optional.of(lines));
    }

    /** Notes that tests cannot be simulated. The first reason counts. */
    public synchronized void add(Refusal found) {
        refusal = refusal.or(() -> Optional.of(found));
    }

    /** Adds a failure that belongs to no single run, such as an invalid option or a condition that was never true. */
    public synchronized void fail(Throwable error) {
        errors.add(error);
    }

    /** Attaches a report to a failed test. The test fails without one too. */
    public synchronized void explain(String test, Report report) {
        reports.putIfAbsent(test, report);
    }

    public Subject subject() {
        return subject;
    }

    public boolean isShard() {
        return isShard;
    }

    /** Returns the coverage of each requested check, followed by the gaps. A check that has not ended counts as canceled. */
    public synchronized List<Coverage> checks() {
        return Stream.concat(requested.stream()
                .map(check -> coverage.getOrDefault(check,
                        new Coverage(check, StopReason.CANCELED, runs(check), Optional.empty()))),
                gaps.stream()).toList();
    }

    /** Returns the incomplete checks. After a failure, those that nobody has asked for are not worth a mention. */
    public synchronized List<Coverage> incomplete() {
        return checks().stream()
                .filter(each -> each.isIncomplete() && (failures() == 0 || !routine.contains(each.check()))).toList();
    }

    /** Returns the number of runs of a check so far. */
    public synchronized long runs(Check check) {
        return Optional.ofNullable(coverage.get(check)).map(Coverage::runs).orElse(runs.getOrDefault(check, 0L));
    }

    /** Returns the evidence by test ID, in the order in which the tests first ended. */
    public synchronized Map<String, Evidence> evidence() {
        return new LinkedHashMap<>(evidence);
    }

    public Findings findings() {
        return findings;
    }

    /** Returns whether the subject may have a test that has not failed. */
    public synchronized boolean hasTestsWithoutFinding() {
        var failing = findings.failingRuns();
        var failed =
                failing.stream().flatMap(finding -> finding.failures().keySet().stream()).collect(Collectors.toSet());
        return failing.stream().anyMatch(finding -> !finding.subject().equals(subject))
                || evidence.entrySet().stream().anyMatch(test -> !failed.contains(test.getKey())
                        && test.getValue().about().flatMap(about -> subject.qualified(test.getKey(), about))
                                .isPresent());
    }

    /** Returns the number of failing runs and errors. */
    public synchronized int failures() {
        return findings.countFailingRuns() + errors.size();
    }

    synchronized List<Coverage> gaps() {
        return List.copyOf(gaps);
    }

    synchronized List<Throwable> errors() {
        return List.copyOf(errors);
    }

    synchronized Optional<Report> explanation(String test) {
        return Optional.ofNullable(reports.get(test));
    }

    /** Returns the number of a check's runs with each known failure. */
    public synchronized Map<KnownFailure, Long> known(Check check) {
        return new LinkedHashMap<>(known.getOrDefault(check, Map.of()));
    }

    /** Returns the known failures of all checks. */
    public synchronized List<KnownFailure> known() {
        return known.values().stream().flatMap(counts -> counts.keySet().stream()).toList();
    }

    public synchronized Optional<String> effectOfRaces() {
        return effectOfRaces;
    }

    public synchronized Optional<Refusal> refusal() {
        return refusal;
    }
}
