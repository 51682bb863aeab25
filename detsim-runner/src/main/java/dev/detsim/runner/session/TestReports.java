package dev.detsim.runner.session;

import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Finding;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.StopReason;
import dev.detsim.runner.finding.TestOutcome;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.finding.TestResult;
import dev.detsim.runner.jvm.Build;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.output.FindingReport;
import dev.detsim.runner.output.TestReport;
import dev.detsim.runner.search.SeedSearch;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a {@link TestResult} into entries of the JSON report.
 *
 * @param runs the runs of the result's records; a record that failed before its first search has none
 */
record TestReports(Settings settings, List<SubjectRun> runs) {
    /** A flaky-test search finds thousands of failing seeds for a test that always fails. */
    private static final int MOST_FAILURES = 1000;
    private static final int NANO_DIGITS = 9;

    /** Returns an entry for a subject of which no seed has a result. */
    TestReport withoutSeeds(String test, Subject subject, TestReport.Verdict verdict, String message) {
        return new TestReport(test, subject.qualified(), module(), verdict, Optional.of(message), Instant.now(),
                BigDecimal.ZERO,
                new TestReport.Seeds(0, Optional.empty(), 0, 0, 0), options(settings), "", notices().toList(),
                List.of(), Optional.empty());
    }

    /** Returns the entries for the tests that run without simulation, or for a class of which no test has run. */
    Stream<TestReport> unlisted(TestResult result) {
        var subject = result.whole().source().subject();
        var listed = result.listed().stream().map(TestResult.Verdict::name).toList();
        if (listed.isEmpty() && result.refusals().isEmpty()) {
            return Stream.of(withoutSeeds(subject.qualified(), subject, TestReport.Verdict.ABORTED,
                    "none of its tests has run"));
        }
        return result.refusals().stream()
                .map(refusal -> withoutSeeds(refusal.part().map(Subject::qualified).orElse(subject.type().getName()),
                        refusal.part().orElse(subject), TestReport.Verdict.NOT_SIMULATED, refusal.reason()))
                .filter(entry -> !listed.contains(entry.test()));
    }

    TestReport of(TestResult.Verdict verdict) {
        var record = verdict.source();
        var word = switch (verdict.outcome()) {
            case TestOutcome.Passed _ -> TestReport.Verdict.PASSED;
            case TestOutcome.Aborted _ -> TestReport.Verdict.ABORTED;
            case TestOutcome.Failed _ -> TestReport.Verdict.FAILED;
            case TestOutcome.Deferred _ ->
                verdict.findings().isEmpty() ? TestReport.Verdict.ABORTED : TestReport.Verdict.FAILED;
        };
        var message = verdict.outcome().thrown()
                .filter(_ -> verdict.findings().isEmpty() || verdict.check().has(Check.Trait.DETECTS_RACES))
                .map(Throwable::toString);
        return runOf(record)
                .map(run -> new TestReport(verdict.name(), record.subject().qualified(), module(), word, message,
                        run.began(),
                        BigDecimal.valueOf(run.swept().map(sweep -> sweep.result().cost().wallNanos()).orElse(0L),
                                NANO_DIGITS),
                        seeds(verdict, run),
                        options(run.setup().trial().settings()), run.setup().trial().fingerprint().toString(),
                        Stream.concat(failures(verdict).stream(), notices()).toList(), record.checks(),
                        record.checks().stream().filter(check -> check.status() == StopReason.CANCELED).findAny()
                                .map(_ -> true)))
                .orElseGet(() -> withoutSeeds(verdict.name(), record.subject(), word, message.orElse("")));
    }

    /** A flaky-test search has several runs of one test, which can show the same notice. */
    private Stream<FindingReport> notices() {
        var seen = new HashSet<String>();
        return runs.stream().filter(run -> !run.record().isShard()).flatMap(run -> Stream.concat(
                run.notices().stream().filter(notice -> seen.add(notice.bug().identity()))
                        .map(notice -> FindingReport.ofNotice(notice, run.commandFor(notice))),
                run.record().findings().dataRaces().stream()
                        .filter(race -> !race.isFailure() && seen.add(race.bug().identity()))
                        .map(FindingReport::ofRace)));
    }

    private Optional<SubjectRun> runOf(TestRecord record) {
        return runs.stream().filter(run -> run.record() == record).findFirst();
    }

    private static TestReport.Seeds seeds(TestResult.Verdict verdict, SubjectRun run) {
        var seeds = run.swept().map(SeedSearch.Swept::trial).orElse(run.setup().trial()).plan().seeds();
        var check = verdict.check().has(Check.Trait.COUNTS_SEEDS) ? verdict.check()
                : Check.SEEDS;
        long ran = run.record().runs(check);
        var planned = Optional.of(seeds.count())
                .filter(count -> count < Integer.MAX_VALUE && (!run.isTimed() || ran == count));
        return new TestReport.Seeds(seeds.at(0), planned, ran, (int) verdict.failingRuns(check),
                planned.isPresent() ? seeds.next() : seeds.at(0) + ran);
    }

    /** Lists each failing seed of a sweep, but only the first run of each failure that a search has found. */
    private List<FindingReport> failures(TestResult.Verdict verdict) {
        var listed = verdict.source().subject();
        var seen = new HashSet<String>();
        var failures = new ArrayList<FindingReport>();
        int room = MOST_FAILURES;
        for (var run : runs.stream().sorted(Comparator.comparing(each -> each.record() != verdict.source())).toList()) {
            for (var failure : run.record().findings().failuresOf(verdict.id())) {
                if (failures.size() < MOST_FAILURES && seen.add(failure.bug().identity())) {
                    var own = Stream
                            .concat(Stream.of(failure.first()), failure.sightings().stream().skip(1)
                                    .map(Finding.Sighting::run)
                                    .filter(each -> each.origin() instanceof Occurrence.Seed
                                            && each.subject().equals(listed) && each.check().has(Check.Trait.BASIC)))
                            .limit(Math.max(1, room)).map(each -> run.reports().describe(each, verdict.id(), listed))
                            .toList();
                    room -= own.size();
                    failures.add(FindingReport.ofFailure(failure, own));
                }
            }
        }
        return failures;
    }

    static String module() {
        return Build.module(Path.of("").toAbsolutePath());
    }

    private static Map<String, String> options(Settings settings) {
        return settings.given().settings().stream()
                .collect(Collectors.toMap(setting -> setting.knob().key(), Setting::text, (one, _) -> one,
                        TreeMap::new));
    }
}
