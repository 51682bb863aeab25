package dev.detsim.runner.verdict;

import java.util.Locale;

/** A way to find a failure. The JSON report has the text of each constant. */
public enum Check {
    /** Saved plans and their variants. */
    CORPUS,
    /** The seeds and plans that failed before a fix. */
    EARLIER_FAILURES,
    /** The search of error handling. */
    ERROR_HANDLING,
    /** The exhaustive search of faults and disk states. */
    FAULTS,
    /** The search by call site. */
    CALL_SITES,
    /** The sweep. */
    SEEDS,
    /** The exhaustive search of schedules. */
    SCHEDULES,
    /** The requirements on all runs together, such as {@code Detsim.sometimes}. */
    CONDITIONS,
    /** The replay of seeds in other JVMs. */
    DETERMINISM,
    /** The data race detector, and the seeds that show whether a race is harmful. */
    RACES,
    /** Plain tests in other orders. */
    TEST_ORDER;

    /** Returns whether it is a search whose runs count for the requirements on all runs. */
    public boolean isSearch() {
        return this == FAULTS || this == CALL_SITES || this == SCHEDULES;
    }

    /** Returns whether the symptoms of a failure are compared with those of its passing runs. */
    public boolean hasTypicalRuns() {
        return this == SEEDS || this == CALL_SITES;
    }

    /** Returns whether it only repeats seeds of the sweep. */
    public boolean repeatsSeeds() {
        return this == RACES || this == DETERMINISM;
    }

    /** Returns whether it limits the time of each run, and continues after a run that was cut off. */
    public boolean limitsEachRun() {
        return this == CALL_SITES;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
