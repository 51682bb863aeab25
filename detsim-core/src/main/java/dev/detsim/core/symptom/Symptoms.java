package dev.detsim.core.symptom;

import java.util.List;

/**
 * The record of a run's symptoms. Each list is in the order of time.
 *
 * @param all        one symptom for each form
 * @param causes     if the run has failed, the reasons why nodes were out of service then
 * @param likelyBugs what looks like a bug
 * @param hasNodes   whether the run has started a node besides that of the test
 */
public record Symptoms(List<Symptom> all, List<Symptom> causes, List<LikelyBug> likelyBugs, boolean hasNodes) {
    /** The record of a run without symptoms and nodes. */
    public static final Symptoms NONE = new Symptoms(List.of(), List.of(), List.of(), false);
}
