package dev.detsim.runner.explain;

import dev.detsim.core.trace.TraceEvent;
import dev.detsim.runner.explain.shrink.RacingPair;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What is known about a failure apart from its history.
 *
 * @param frames  the program's frames in the exception, the innermost first
 * @param fields  the fields that those frames read, such as {@code Bank#1.payments}
 * @param value   a text that the failure's message quotes
 * @param pair    the racing accesses of this run
 * @param passing the history of the nearest passing run; empty if there is none
 * @param isTwin  whether that run differs only in the order of the racing accesses
 */
public record Clues(List<StackTraceElement> frames, Set<String> fields, Optional<String> value,
        Optional<RacingPair> pair,
        List<TraceEvent> passing, boolean isTwin) {
}
