package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * What a run has recorded for a search: that for the cause of its failure, or an exhaustive one.
 *
 * @param history  the events, memory accesses and wakeups around the trigger and the failure, in order; empty unless accesses were traced
 * @param suspects the names of the operations that a workload blames for the failure
 * @param calls    the calls that an experiment asks for, in order
 * @param handovers the handovers that an experiment asks for, in order
 * @param sharing  the hash codes of the pairs of lines that the race detector has seen sharing memory between threads
 * @param recomputed the caches that the race detector has let a second thread compute
 * @param handling what the search of error handling asks for
 * @param surveyed empty unless the options have asked for a survey
 */
public record Evidence(List<TraceEvent> history, CutResult cut, Survey survey, List<String> suspects,
        List<DeviceCall> calls,
        List<Handover> handovers, List<Integer> sharing, List<RecomputedCache> recomputed, HandlingSurvey handling,
        Optional<SurveyResult> surveyed) {
    /** No evidence. */
    public static final Evidence NONE =
            new Evidence(List.of(), CutResult.NONE, Survey.NONE, List.of(), List.of(), List.of(), List.of(), List.of(),
                    HandlingSurvey.NONE, Optional.empty());

    /** Returns the evidence of a survey without its calls. */
    public Evidence onlySurvey() {
        return new Evidence(List.of(), CutResult.NONE, Survey.NONE, List.of(), List.of(), List.of(), List.of(),
                List.of(), HandlingSurvey.NONE, surveyed);
    }
}
