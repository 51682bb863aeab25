package dev.detsim.runner.session;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.runner.failure.FailurePipeline;
import dev.detsim.runner.failure.ReportedFailure;
import dev.detsim.runner.option.Mode;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.option.Settings;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.SeedReport;
import dev.detsim.runner.report.TestReport;
import dev.detsim.runner.report.TestReport.Verdict;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import dev.detsim.runner.trial.Build;
import dev.detsim.runner.trial.Trial;
import dev.detsim.runner.verdict.Judge;
import dev.detsim.runner.verdict.TestOutcome;
import dev.detsim.runner.verdict.Verdicts;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the entries of the JSON report for a subject: one for each of its tests, or one for the subject itself.
 *
 * @param reported the failures that have a report, by test name
 */
record TestReports(Trial trial, Instant began, Map<String, ReportedFailure> reported) {
    /** A flaky-test search finds thousands of failing seeds for a test that always fails. */
    private static final int MOST_FAILURES = 1000;
    private static final int NANO_DIGITS = 9;

    /** Returns the entry of a subject of which no seed has a result. */
    static TestReport withoutSeeds(Subject subject, Settings settings, Verdict verdict, String message) {
        return new TestReport(subject.qualified(), subject.qualified(), module(), verdict, Optional.of(message),
                Instant.now(), BigDecimal.ZERO, new TestReport.Seeds(0, Optional.empty(), 0, 0, 0), options(settings),
                "",
                List.of(), List.of());
    }

    /** Returns the entries of the tests that have failed so far in a sweep that is still running. */
    List<TestReport> interim(SweepResult soFar) {
        var all = new Judge(soFar, _ -> new AssertionError("the report has not been written yet"))
                .verdicts(trial.subject().type(), trial.plan().seeds().count());
        var failed = new LinkedHashMap<>(all.tests());
        failed.values().removeIf(test -> !test.outcome().isFailed());
        return of(soFar, new Verdicts(all.whole(), failed, all.seeds(), all.refusal()), List.of()).stream()
                .map(TestReport::asUnfinished).toList();
    }

    /** Returns the entries of a finished sweep, with the data races that were found after it. */
    List<TestReport> of(SweepResult sweep, Verdicts verdicts, Collection<Race> races) {
        var subject = trial.subject();
        if (verdicts.refusal().isPresent()) {
            return List.of(entry(subject.qualified(), Verdict.NOT_SIMULATED, verdicts.refusal(), sweep));
        }
        var tests = verdicts.tests().entrySet().stream()
                .flatMap(test -> subject.qualified(test.getKey(), test.getValue().about())
                        .map(name -> of(name, test.getKey(), test.getValue().outcome(), sweep)).stream())
                .toList();
        return tests.isEmpty() || hasFailedOutsideTests(sweep, verdicts)
                ? Stream.concat(tests.stream(),
                        Stream.of(of(subject.qualified(), Again.WHOLE, verdicts.whole(), sweep).having(races))).toList()
                : tests.stream().map(test -> test.having(races)).toList();
    }

    private static boolean hasFailedOutsideTests(SweepResult sweep, Verdicts verdicts) {
        return verdicts.whole().isFailed() && (sweep.passed() || sweep.failures().stream()
                .anyMatch(run -> run.tests().keySet().stream().noneMatch(test -> Tally.hasFailed(run.of(test)))));
    }

    private TestReport of(String name, String test, TestOutcome outcome, SweepResult sweep) {
        var runs = sweep.failures().stream().filter(run -> hasFailed(run, test)).toList();
        var failures = failures(test, runs);
        return entry(name, verdict(outcome), outcome.thrown().filter(_ -> failures.isEmpty()).map(Throwable::toString),
                sweep)
                .failing(runs.size(), failures);
    }

    /** Describes the reported failure of a test in full, and its other failing seeds briefly unless they fail in another way. */
    private List<SeedReport> failures(String test, List<RunResult> runs) {
        var writer = trial.reportWriter();
        var first = Optional.ofNullable(reported.get(test)).map(ReportedFailure::failure);
        var others = runs.stream().limit(MOST_FAILURES)
                .filter(run -> first.filter(failure -> failure.first().seed() == run.seed()).isEmpty());
        return Stream.concat(first.map(writer::data).stream(),
                others.map(run -> Optional.ofNullable(reported.get(FailurePipeline.otherName(run)))
                        .map(other -> writer.data(other.failure()))
                        .orElseGet(() -> writer.brief(FailurePipeline.notReplayed(trial, run)))))
                .toList();
    }

    private static boolean hasFailed(RunResult run, String test) {
        return test.equals(Again.WHOLE) || run.tests().containsKey(test) && Tally.hasFailed(run.of(test));
    }

    private static Verdict verdict(TestOutcome outcome) {
        return switch (outcome) {
            case TestOutcome.Passed _ -> Verdict.PASSED;
            case TestOutcome.Aborted _ -> Verdict.ABORTED;
            case TestOutcome.Failed _ -> Verdict.FAILED;
        };
    }

    private TestReport entry(String name, Verdict verdict, Optional<String> message, SweepResult sweep) {
        var seeds = trial.plan().seeds();
        var planned = Optional.of(seeds.count()).filter(count -> count < Integer.MAX_VALUE);
        long ran = sweep.tally().seeds() + sweep.all().lost().size();
        var entry = new TestReport(name, trial.subject().qualified(), module(), verdict, message, began,
                BigDecimal.valueOf(sweep.cost().wallNanos(), NANO_DIGITS),
                new TestReport.Seeds(seeds.at(0), planned, ran, 0, planned.isPresent() ? seeds.next() : ran),
                options(trial.settings()), trial.fingerprint().toString(), List.of(), List.of());
        // A flaky-test search is canceled when its time is used up, which is its normal end.
        return sweep.cancelled() && !(trial.settings().mode() instanceof Mode.FlakySearch) ? entry.asUnfinished()
                : entry;
    }

    private static String module() {
        return Build.module(Path.of("").toAbsolutePath());
    }

    private static Map<String, String> options(Settings settings) {
        return settings.given().settings().stream()
                .collect(Collectors.toMap(Setting::givenKey, Setting::text, (one, _) -> one, TreeMap::new));
    }
}
