package dev.detsim.runner.verdict;

import dev.detsim.runner.sweep.StopReason;
import java.util.Optional;

/**
 * How far a check has come. Its components are members of the JSON report.
 *
 * @param reason what the check has left out, and why
 */
public record Coverage(Check check, StopReason status, long runs, Optional<String> reason) {
    /** Returns whether the user has to be told that the check is incomplete. A time limit is a normal end for seeds. */
    public boolean isIncomplete() {
        return switch (status) {
            case COMPLETE, FAILED -> false;
            case OUT_OF_TIME -> check != Check.SEEDS;
            case CUT_OFF, REFUSED, CANCELED, ERROR, NOT_RUN -> true;
        };
    }

    /** Returns a text such as {@code faults: out of time after 12 runs}. */
    public String text() {
        return check + ": " + status
                + (runs == 0 || status != StopReason.OUT_OF_TIME ? ""
                        : " after " + runs + (runs == 1 ? " run" : " runs"))
                + reason.map(", because "::concat).orElse("");
    }
}
