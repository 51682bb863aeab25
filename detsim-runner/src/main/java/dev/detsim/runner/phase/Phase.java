package dev.detsim.runner.phase;

import dev.detsim.runner.executor.Runs;
import dev.detsim.runner.verdict.Check;
import dev.detsim.runner.verdict.Coverage;
import dev.detsim.runner.verdict.Finding;
import dev.detsim.runner.verdict.TestRecord;
import java.time.Duration;

/** One check of a test. An instance is used once. */
public interface Phase {
    /** Returns the check that it makes. */
    Check check();

    /** Makes its runs, and returns how far it has come. */
    Coverage run(Runs runs);

    /** Returns how much of a time budget earlier phases must leave for it, given an equal share for each phase. */
    default Duration reserve(Duration share) {
        return share;
    }

    /** Returns whether the test or an option has asked for it. */
    default boolean isRequested() {
        return true;
    }

    /** Returns whether it runs although an earlier phase has failed. */
    default boolean runsAfterFailure(TestRecord record) {
        return false;
    }

    /** Is called after the last phase of its test. */
    default void conclude(TestRecord record) {
    }

    /** Prints one of its findings in its own way, or returns false to get the usual line. */
    default boolean announce(Finding finding) {
        return false;
    }
}
