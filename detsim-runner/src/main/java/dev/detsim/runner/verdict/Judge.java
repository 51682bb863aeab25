package dev.detsim.runner.verdict;

import static java.util.Objects.requireNonNull;

import dev.detsim.RunResult;
import dev.detsim.runner.report.Failure.Again;
import dev.detsim.runner.report.IneffectiveFaults;
import dev.detsim.runner.report.NeverHeld;
import dev.detsim.runner.sweep.SweepResult;
import dev.detsim.runner.sweep.Tally;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/**
 * Computes verdicts from a finished sweep. It has no side effects: the reports of the failures must already exist.
 *
 * @param errors returns the report for a failed test, or for {@link Again#WHOLE}
 */
public record Judge(SweepResult sweep, Function<String, Throwable> errors) {
    /** Returns the verdicts on a test class's subject that was to run {@code planned} seeds. */
    public Verdicts verdicts(Class<?> type, int planned) {
        return verdicts(sweep.tally(), interrupted(planned).orElseGet(() -> completed(type)), this::outcome);
    }

    /** Returns the verdicts of a shard, in which no test fails: the merge step judges the results of all shards. */
    public static Verdicts deferred(Tally tally) {
        return verdicts(tally, new TestOutcome.Passed(), (_, _) -> new TestOutcome.Passed());
    }

    /** Returns the outcome of a sweep that failed or was canceled; empty if all of its {@code planned} seeds ran without a failure. */
    public Optional<TestOutcome> interrupted(int planned) {
        if (!sweep.passed()) {
            return Optional.of(new TestOutcome.Failed(errors.apply(Again.WHOLE)));
        }
        return sweep.cancelled() ? Optional.of(new TestOutcome.Aborted(
                new TestAbortedException("canceled after %d of %d seeds, none of which failed"
                        .formatted(sweep.tally().seeds(), planned))))
                : Optional.empty();
    }

    /** A sweep without a failing seed still fails if its faults had no effect, or if it never reached a state that it should. */
    private TestOutcome completed(Class<?> type) {
        var tally = sweep.tally();
        if (sweep.testedNothing()) {
            return new TestOutcome.Aborted(tally.assumption().orElseThrow());
        }
        return IneffectiveFaults.message(tally).or(() -> NeverHeld.message(tally, type))
                .<TestOutcome>map(text -> new TestOutcome.Failed(new AssertionFailedError(text)))
                .orElse(new TestOutcome.Passed());
    }

    private TestOutcome outcome(String test, RunResult run) {
        return Tally.hasFailed(run) ? new TestOutcome.Failed(errors.apply(test))
                : run.failure().<TestOutcome>map(TestOutcome.Aborted::new).orElse(new TestOutcome.Passed());
    }

    private static Verdicts verdicts(Tally tally, TestOutcome whole,
            BiFunction<String, RunResult, TestOutcome> outcome) {
        var tests = new LinkedHashMap<String, Verdicts.Verdict>();
        tally.tests().forEach((test, run) -> tests.put(test, new Verdicts.Verdict(outcome.apply(test, run),
                requireNonNull(run.tests().get(test)).about(), run, tally.failures(test))));
        return new Verdicts(whole, tests, tally.seeds(), Optional.empty());
    }
}
