package dev.detsim.core.trace;

import java.util.List;
import java.util.Optional;

/**
 * A point at which a thread takes over from another. Its visits are counted within one operation of a workload, so it is still found after
 * other operations have been removed.
 *
 * @param actor the name of the operation, or that of a thread which performs none
 * @param site  a hash of the instruction and its callers
 * @param visit the number of the actor's visit to that site
 * @param nanos the virtual time in the run that has recorded it
 */
public record Handover(String actor, int site, int visit, long nanos) {
    /**
     * Asks a run to record the handovers during some operations, or to repeat them.
     *
     * @param order the handovers to repeat; absent if they are to be recorded
     */
    public record Script(List<String> operations, Optional<List<Handover>> order) implements RecordingPlan.Experiment {
    }
}
