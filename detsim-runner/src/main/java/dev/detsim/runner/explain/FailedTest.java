package dev.detsim.runner.explain;

import dev.detsim.RunResult;
import dev.detsim.core.plan.Printing;
import dev.detsim.core.plan.RunOptions;
import dev.detsim.runner.common.Subject;
import dev.detsim.runner.finding.FailureIdentity;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.plan.Trial;

/**
 * One test that a run has failed.
 *
 * @param trial the trial that repeats the run
 * @param id    the ID of the test, or {@link TestRecord#WHOLE} for a simulation and for a failure outside all tests
 */
record FailedTest(Trial trial, RunResult run, String id) {
    /** Returns whether it is one of the tests of a plain class. */
    boolean isPlain() {
        return !id.equals(TestRecord.WHOLE);
    }

    /** Returns the subject whose runs end with the test, because what comes later has no part in its failure. */
    Subject subject() {
        return isPlain() ? trial.subject().endingWith(id) : trial.subject();
    }

    /** Returns the options of the failing seed, without output. */
    RunOptions options() {
        return trial.plan().options(run.seed()).shown(Printing.NOTHING);
    }

    /** Returns a run as the test saw it. */
    RunResult view(RunResult other) {
        return isPlain() ? other.of(id) : other;
    }

    FailureIdentity identity() {
        return FailureIdentity.of(trial.subject());
    }

    /** Returns whether the test has the same failure in another run. */
    boolean failsAlikeIn(RunResult other) {
        return isReachedIn(other) && identity().areSame(view(run), view(other));
    }

    /** Returns whether two runs that end with the test have the same exception, and the test has seen the same servers fail in both. */
    boolean endAlike(RunResult one, RunResult other) {
        return identity().areSame(one.failure().orElseThrow(), other.failure().orElseThrow())
                && identity().key(view(one)).servers().equals(identity().key(view(other)).servers());
    }

    /** Returns whether the test has passed in another run. */
    boolean passesIn(RunResult other) {
        return isReachedIn(other) && view(other).passed();
    }

    private boolean isReachedIn(RunResult other) {
        return !isPlain() || other.tests().containsKey(id);
    }
}
