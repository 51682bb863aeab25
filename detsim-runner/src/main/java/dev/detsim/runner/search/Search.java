package dev.detsim.runner.search;

import dev.detsim.runner.finding.Check;
import dev.detsim.runner.finding.Coverage;
import dev.detsim.runner.finding.Occurrence;
import dev.detsim.runner.finding.TestRecord;
import dev.detsim.runner.run.Runs;
import dev.detsim.runner.run.TimeShare;
import java.time.Duration;

/** Proposes the plans of one test, and states what it has covered. An instance is used once. */
public interface Search {
    /** Returns the check that it makes. */
    Check check();

    /** Makes its runs, and returns how far it has come. */
    Coverage run(Runs runs);

    /** Returns how much of a time budget earlier searches must leave for it, given an equal share for each search. */
    default Duration reserve(Duration share, TimeShare time) {
        return share;
    }

    /** Returns whether the test or an option has asked for it. */
    default boolean isRequested() {
        return true;
    }

    /** Returns whether it runs although an earlier search has failed. */
    default boolean runsAfterFailure(TestRecord record) {
        return false;
    }

    /** Returns whether it is skipped if it follows a sweep in which no seed has completed the test. */
    default boolean needsCompletedSeed() {
        return true;
    }

    /** Returns whether it needs a warning if it has not done all of its work. */
    default boolean warnsIfIncomplete() {
        return !check().isSweep();
    }

    /** Is called after the last search of its test. */
    default void conclude(TestRecord record) {
    }

    /** Prints one of its findings in its own way, or returns false to get the usual line. */
    default boolean announce(Occurrence finding) {
        return false;
    }
}
