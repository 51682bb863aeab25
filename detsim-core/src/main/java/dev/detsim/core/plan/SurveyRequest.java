package dev.detsim.core.plan;

import java.util.Optional;

/**
 * Asks a run to record how its seed influences it. That does not change the run.
 *
 * @param calls what counts as main code, if the run also lists that code's I/O calls
 */
public record SurveyRequest(Optional<MainNames> calls) {
}
