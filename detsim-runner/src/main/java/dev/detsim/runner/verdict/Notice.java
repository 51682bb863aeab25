package dev.detsim.runner.verdict;

import dev.detsim.core.symptom.LikelyBug;

/**
 * A likely bug that has failed no run.
 *
 * @param first a run that has shown it, without failures
 * @param runs  the number of such runs
 */
public record Notice(LikelyBug bug, Finding first, long runs) {
}
