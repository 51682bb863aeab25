package dev.detsim.junit.engine;

import static java.util.Objects.requireNonNull;

import dev.detsim.Race;
import dev.detsim.RunResult;
import dev.detsim.runner.option.Knob;
import dev.detsim.runner.option.Knobs;
import dev.detsim.runner.option.Setting;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.SeedReport;
import dev.detsim.runner.report.TestReport;
import dev.detsim.runner.report.TestReport.Verdict;
import dev.detsim.runner.sweep.Subject;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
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
import org.junit.platform.engine.TestExecutionResult;

/**
 * What became of a subject, for machines: of each of its tests, if it has several, else of itself.
 *
 * @param trial what has run
 * @param knobs what was set from outside
 * @param began when it has begun
 * @param judge knows what failed it
 */
record TestReports(Trial trial, Knobs knobs, Instant began, Judge judge) {
    /** Of a test that always fails, a hunt finds thousands. */
    private static final int MOST_FAILURES = 1000;
    private static final int NANO_DIGITS = 9;

    /** Returns the entry of a subject of which no seed has a result. */
    static TestReport withoutSeeds(Subject subject, Knobs knobs, Verdict verdict, String message) {
        return new TestReport(subject.qualified(), subject.qualified(), Build.module(Path.of("").toAbsolutePath()),
                verdict, Optional.of(message), Instant.now(), BigDecimal.ZERO,
                new TestReport.Seeds(0, Optional.empty(), 0, 0, 0), settings(knobs), "", List.of(), List.of());
    }

    /** Returns the entries of the tests that have failed so far in a sweep that is still running. */
    List<TestReport> interim(SweepResult soFar) {
        var failed = TestExecutionResult.failed(null);
        var tally = soFar.tally();
        var tests = new LinkedHashMap<String, Verdicts.Verdict>();
        tally.tests().forEach((test, run) -> {
            if (Tally.hasFailed(run)) {
                var about = requireNonNull(run.tests().get(test)).about();
                tests.put(test, new Verdicts.Verdict(failed, about, run, tally.failures(test)));
            }
        });
        return of(soFar, new Verdicts(failed, tests, tally.seeds(), Optional.empty()), List.of()).stream()
                .map(TestReport::asUnfinished).toList();
    }

    /** Those of a sweep that has ended so; the races are what was found besides. */
    List<TestReport> of(SweepResult sweep, Verdicts verdicts, Collection<Race> races) {
        if (verdicts.refusal().isPresent()) {
            return List.of(report(trial.subject().qualified(), Verdict.NOT_SIMULATED, verdicts.refusal(), sweep));
        }
        var tests = verdicts.tests().entrySet().stream()
                .flatMap(test -> trial.subject().qualified(test.getKey(), test.getValue().about())
                        .map(name -> of(name, test.getKey(), test.getValue().result(), sweep)).stream())
                .toList();
        return tests.isEmpty() || isFailedBesides(sweep, verdicts)
                ? Stream.concat(tests.stream(), Stream.of(
                        of(trial.subject().qualified(), Again.WHOLE, verdicts.whole(), sweep).having(races))).toList()
                : tests.stream().map(test -> test.having(races)).toList();
    }

    /** Whether it was no test, or not in all seeds, that has failed the subject. */
    private static boolean isFailedBesides(SweepResult sweep, Verdicts verdicts) {
        return verdicts.whole().getStatus() == TestExecutionResult.Status.FAILED && (sweep.passed()
                || sweep.failures().stream().anyMatch(run -> run.tests().keySet().stream()
                        .noneMatch(test -> Tally.hasFailed(run.of(test)))));
    }

    private TestReport of(String name, String test, TestExecutionResult result, SweepResult sweep) {
        var runs = sweep.failures().stream().filter(run -> hasFailed(run, test)).toList();
        var failures = judge.failures(test, runs.stream().limit(MOST_FAILURES));
        return report(name, verdict(result),
                result.getThrowable().filter(_ -> failures.isEmpty()).map(Throwable::toString), sweep)
                .failing(runs.size(), failures);
    }

    private static boolean hasFailed(RunResult run, String test) {
        return test.equals(Again.WHOLE) || run.tests().containsKey(test) && Tally.hasFailed(run.of(test));
    }

    private static Verdict verdict(TestExecutionResult result) {
        return switch (result.getStatus()) {
            case SUCCESSFUL -> Verdict.PASSED;
            case ABORTED -> Verdict.ABORTED;
            case FAILED -> Verdict.FAILED;
        };
    }

    private TestReport report(String name, Verdict verdict, Optional<String> message, SweepResult sweep) {
        var seeds = trial.plan().seeds();
        var planned = Optional.of(seeds.count()).filter(count -> count < Integer.MAX_VALUE);
        var ran = sweep.tally().seeds() + sweep.all().lost().size();
        var report =
                new TestReport(name, trial.subject().qualified(), Build.module(Path.of("").toAbsolutePath()), verdict,
                        message, began,
                        BigDecimal.valueOf(sweep.cost().wallNanos(), NANO_DIGITS),
                        new TestReport.Seeds(seeds.at(0), planned, ran, 0, planned.isPresent() ? seeds.next() : ran),
                        settings(knobs), judge.fingerprint().toString(), List.<SeedReport>of(), List.of());
        // A flaky-test search is cancelled when its time is used up, which is its normal end.
        return sweep.cancelled() && knobs.text(Knob.HUNT).isEmpty() ? report.asUnfinished() : report;
    }

    private static Map<String, String> settings(Knobs knobs) {
        return knobs.settings().stream().collect(
                Collectors.toMap(Setting::givenKey, Setting::text, (one, _) -> one, TreeMap::new));
    }
}
