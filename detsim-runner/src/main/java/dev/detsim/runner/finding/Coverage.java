package dev.detsim.runner.finding;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How far a check has come. Its components are members of the JSON report.
 *
 * @param reason  why the check is incomplete
 * @param leftOut what its runs have not covered, even if it is complete
 */
public record Coverage(Check check, StopReason status, long runs, Optional<String> reason, List<String> leftOut) {
    /** Creates the coverage of a check that names nothing that it has left out. */
    public Coverage(Check check, StopReason status, long runs, Optional<String> reason) {
        this(check, status, runs, reason, List.of());
    }

    /** Returns a copy with these lines of a summary as what it has left out. An indented line continues the one before it. */
    public Coverage leavingOut(Stream<String> lines) {
        var items = new ArrayList<String>();
        lines.forEach(
                line -> items.add(line.startsWith(" ") && !items.isEmpty() ? items.removeLast() + "\n" + line : line));
        return new Coverage(check, status, runs, reason, List.copyOf(items));
    }

    /** Returns whether the user has to be told that the check is incomplete. A time limit is a normal end for seeds. */
    public boolean isIncomplete() {
        return switch (status) {
            case COMPLETE, FAILED -> false;
            case OUT_OF_TIME -> !check.isSweep();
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
