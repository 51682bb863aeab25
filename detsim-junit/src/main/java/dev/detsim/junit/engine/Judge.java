package dev.detsim.junit.engine;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.FailureReport;
import dev.detsim.runner.report.Fingerprint;
import dev.detsim.runner.report.IneffectiveFaults;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.report.SeedReport;
import dev.detsim.runner.sweep.LostSeed;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Turns the result of a sweep into verdicts, with the report of each failure. */
final class Judge {
    private static final String CANCELLED = "canceled after %d of %d seeds, none of which failed";

    private final Trial trial;
    private final Supplier<FailureReport> reports;
    private final BiFunction<RunResult, Set<String>, Again> reruns;
    /** By the names of the tests. */
    private final Map<String, Failure> explained = new HashMap<>();

    Judge(Trial trial, Supplier<FailureReport> reports, BiFunction<RunResult, Set<String>, Again> reruns) {
        this.trial = trial;
        this.reports = reports;
        this.reruns = reruns;
    }

    /** The verdict on a sweep of so many seeds; empty if it found nothing wrong. */
    Optional<TestExecutionResult> whole(SweepResult result, int seeds) {
        var stopped = stopped(result, seeds);
        if (stopped.isEmpty() && result.testedNothing()) {
            return Optional.of(TestExecutionResult.aborted(result.tally().assumption().orElseThrow()));
        }
        return stopped.or(() -> IneffectiveFaults.message(result.tally())
                .or(() -> NeverHeld.message(result.tally(), trial.subject().type()))
                .map(text -> TestExecutionResult.failed(new AssertionFailedError(text))));
    }

    /** The verdict on a sweep that did not come to its end; empty if it did. */
    Optional<TestExecutionResult> stopped(SweepResult result, int seeds) {
        if (!result.passed()) {
            var failures = result.failures();
            return Optional.of(TestExecutionResult.failed(
                    error(Again.WHOLE, failures.getFirst(), again(failures.getFirst(), result.tally()),
                            failures.subList(1, failures.size()))));
        }
        return result.cancelled() ? Optional.of(TestExecutionResult.aborted(new TestAbortedException(
                CANCELLED.formatted(result.tally().seeds(), seeds)))) : Optional.empty();
    }

    /** The verdicts on the tests that the subject consists of. */
    Map<String, Verdicts.Verdict> tests(Tally tally) {
        var verdicts = new LinkedHashMap<String, Verdicts.Verdict>();
        tally.tests().forEach((test, run) -> verdicts.put(test, new Verdicts.Verdict(verdict(test, run, tally),
                run.tests().get(test).about(), run, tally.failures(test))));
        return verdicts;
    }

    /** The second run of a seed, which is there for the tests whose first failure it is. */
    private Again again(RunResult first, Tally tally) {
        return reruns.apply(first, tally.tests().entrySet().stream()
                .filter(test -> test.getValue().seed() == first.seed() && Tally.hasFailed(test.getValue()))
                .map(Map.Entry::getKey).collect(Collectors.toCollection(LinkedHashSet::new)));
    }

    private TestExecutionResult verdict(String test, RunResult run, Tally tally) {
        return run.failure().map(failure -> failure instanceof TestAbortedException
                ? TestExecutionResult.aborted(failure)
                : TestExecutionResult.failed(error(test, run, again(run, tally).of(test), List.of())))
                .orElseGet(TestExecutionResult::successful);
    }

    private AssertionFailedError error(String test, RunResult first, Again again, List<RunResult> others) {
        var failure = failure(first, again, others);
        explained.put(test, failure);
        return reports.get().error(failure, test);
    }

    private Failure failure(RunResult first, Again again, List<RunResult> others) {
        var date = trial.plan().options(first.seed()).plan().date();
        return new Failure(trial.subject(), first, again, others,
                Optional.of(date).filter(_ -> first.recording().dated() || LostSeed.is(first)));
    }

    /** What the runs depend on besides their seeds. */
    Fingerprint fingerprint() {
        return reports.get().fingerprint();
    }

    /** For machines: what failed a test of the subject, or {@link Again#WHOLE}, in these runs, as far as it was explained. */
    List<SeedReport> failures(String test, Stream<RunResult> runs) {
        var first = Optional.ofNullable(explained.get(test));
        var others = runs.filter(run -> first.filter(failure -> failure.first().seed() == run.seed()).isEmpty());
        return Stream.concat(first.map(reports.get()::data).stream(),
                others.map(run -> reports.get().brief(failure(run, Again.never(""), List.of())))).toList();
    }
}
