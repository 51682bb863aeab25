package dev.detsim.core.trace;

import java.util.List;

/**
 * What a run has recorded for a search: that for the cause of its failure, or an exhaustive one.
 *
 * @param history the events, memory accesses and wakeups around the trigger and the failure, in order; empty unless accesses were traced
 */
public record Evidence(List<TraceEvent> history, CutResult cut, Survey survey) {
    /** No evidence. */
    public static final Evidence NONE = new Evidence(List.of(), CutResult.NONE, Survey.NONE);
}
