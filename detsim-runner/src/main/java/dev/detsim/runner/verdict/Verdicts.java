package dev.detsim.runner.verdict;

import dev.detsim.RunResult;
import dev.detsim.runner.sweep.Subject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The verdicts on a subject after all of its seeds.
 *
 * @param whole   the verdict on the subject
 * @param tests   the verdicts on its tests if it has several, in the order in which they first ended
 * @param seeds   the number of seeds that ended
 * @param refusal the reason why a plain test cannot be simulated; if present, there is no other verdict
 * @param refusedPart the tests that the refusal applies to; empty if it applies to all
 */
public record Verdicts(TestOutcome whole, Map<String, Verdict> tests, long seeds, Optional<String> refusal,
        Optional<Subject> refusedPart) {
    /** The verdicts if no seed has run. */
    public static final Verdicts NONE = new Verdicts(new TestOutcome.Passed(), Map.of(), 0, Optional.empty());

    /**
     * The verdict on one of several tests.
     *
     * @param about  the subject's own description of the test
     * @param run    the run that decided the outcome, as the test saw it
     * @param failed the number of seeds that failed the test
     */
    public record Verdict(TestOutcome outcome, Record about, RunResult run, int failed) {
    }

    /** Creates verdicts whose refusal, if any, applies to all tests. */
    public Verdicts(TestOutcome whole, Map<String, Verdict> tests, long seeds, Optional<String> refusal) {
        this(whole, tests, seeds, refusal, Optional.empty());
    }

    /** Returns the verdicts on a plain test of which a part, or else the whole, cannot be simulated. */
    public static Verdicts refused(String reason, Optional<Subject> part) {
        return new Verdicts(new TestOutcome.Passed(), Map.of(), 0, Optional.of(reason), part);
    }

    /** Merges these verdicts with those of another sweep of the same subject. A failure wins. */
    public Verdicts and(Verdicts others) {
        var all = new LinkedHashMap<>(tests);
        others.tests.forEach(
                (test, verdict) -> all.merge(test, verdict, (one, other) -> one.outcome.isFailed() ? one : other));
        return new Verdicts(whole.isFailed() ? whole : others.whole, all, seeds + others.seeds,
                refusal.or(others::refusal));
    }

    /** Returns a copy with another verdict on the subject. */
    public Verdicts with(TestOutcome other) {
        return new Verdicts(other, tests, seeds, refusal, refusedPart);
    }

    /** Returns whether the subject or one of its tests has failed. */
    public boolean hasFailed() {
        return whole.isFailed() || hasFailedTest();
    }

    /** Returns whether one of its several tests has failed. */
    public boolean hasFailedTest() {
        return tests.values().stream().anyMatch(test -> test.outcome.isFailed());
    }

    /** Returns whether the subject was simulated to its end, and nothing failed. */
    public boolean hasPassed() {
        return refusal.isEmpty() && whole instanceof TestOutcome.Passed && !hasFailedTest();
    }
}
