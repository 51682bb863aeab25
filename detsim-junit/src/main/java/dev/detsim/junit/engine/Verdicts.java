package dev.detsim.junit.engine;

import dev.detsim.RunResult;
import dev.detsim.runner.sweep.Tally;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.platform.engine.TestExecutionResult;

/**
 * What became of a subject under all of its seeds.
 *
 * @param whole   the verdict on the subject
 * @param tests   the verdicts on its tests, if it consists of several, in the order in which they first ended
 * @param seeds   how many worlds ended
 * @param refusal why an ordinary subject cannot run in worlds: then there is no other verdict on it
 */
public record Verdicts(TestExecutionResult whole, Map<String, Verdict> tests, long seeds, Optional<String> refusal) {
    /** Nothing was judged. */
    static final Verdicts NONE = new Verdicts(TestExecutionResult.successful(), Map.of(), 0, Optional.empty());

    /** Whatever these seeds have shown, its tests have run, and fail nothing yet. */
    static Verdicts unjudged(Tally tally) {
        var tests = new LinkedHashMap<String, Verdict>();
        tally.tests().forEach((test, run) -> tests.put(test,
                new Verdict(TestExecutionResult.successful(), run.tests().get(test).about(), run, 0)));
        return new Verdicts(TestExecutionResult.successful(), tests, tally.seeds(), Optional.empty());
    }

    static Verdicts refused(String why) {
        return new Verdicts(TestExecutionResult.successful(), Map.of(), 0, Optional.of(why));
    }

    /** These, and those on other tests of the same subject, which ran in worlds of their own. */
    public Verdicts and(Verdicts others) {
        var all = new LinkedHashMap<>(tests);
        others.tests.forEach(
                (test, verdict) -> all.merge(test, verdict, (one, other) -> hasFailed(one.result) ? one : other));
        return new Verdicts(hasFailed(whole) ? whole : others.whole, all, seeds + others.seeds,
                refusal.or(others::refusal));
    }

    /** These, unless nothing was wrong so far and the subject fails by something that is only looked for now. */
    Verdicts butFor(Supplier<Optional<TestExecutionResult>> last) {
        var isFine = refusal.isEmpty() && whole.getStatus() == TestExecutionResult.Status.SUCCESSFUL && areFine();
        return (isFine ? last.get() : Optional.<TestExecutionResult>empty())
                .map(failure -> new Verdicts(failure, tests, seeds, refusal)).orElse(this);
    }

    /** Whether nothing has failed. */
    boolean areFine() {
        return !hasFailed(whole) && tests.values().stream().noneMatch(test -> hasFailed(test.result));
    }

    private static boolean hasFailed(TestExecutionResult result) {
        return result.getStatus() == TestExecutionResult.Status.FAILED;
    }

    /**
     * The verdict on one test.
     *
     * @param result how it ended: if it failed, by the report on the first seed that failed it
     * @param about  what the subject says of it
     * @param run    the run that counts, as the test saw it
     * @param failed how many seeds failed it
     */
    public record Verdict(TestExecutionResult result, Record about, RunResult run, int failed) {
    }
}
