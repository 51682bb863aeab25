package dev.detsim.runner.run;

import dev.detsim.RunResult;
import dev.detsim.runner.finding.FailurePart;
import dev.detsim.runner.finding.KnownFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What one run means for its test.
 *
 * @param run      the run, in which an abort stands for each failure that does not count
 * @param failures the failures that count, by test ID
 * @param known    the failures that the baseline excuses
 * @param missing  the parts of the other failures, if the build has a baseline that could excuse them
 * @param refused  the reasons why tests cannot be simulated, by test ID
 * @param ignored  the IDs of the tests about which the run shows nothing
 * @param hasForgiven whether the run had a failure that does not count
 * @param cutOff   the name and the stack of its busiest thread, if a budget has ended the run
 */
public record RunOutcome(Kind kind, RunResult run, Map<String, Throwable> failures, Set<KnownFailure> known,
        List<FailurePart> missing,
        Map<String, String> refused, Set<String> ignored, boolean hasForgiven, Optional<String> cutOff) {
    /** The classes of runs. A run of several tests has the first one that applies. */
    public enum Kind {
        /** Something failed, a thread could not be stopped, or the JVM died. */
        FAILED,
        /** A budget has ended the run, which therefore shows nothing. */
        CUT_OFF,
        /** A plain test needed something that is not simulated. */
        REFUSED,
        /** The baseline excuses a failure. */
        KNOWN,
        /** A test passed. */
        PASSED,
        /** An assumption failed in each test. */
        ABORTED
    }

    /** Returns whether the run fails its test. */
    public boolean hasFailed() {
        return kind == Kind.FAILED;
    }
}
