package dev.detsim.core.plan;

import dev.detsim.core.trace.RunStatus;
import java.time.Duration;

/**
 * The time after which a run is ended without a result. Such a run has the status {@link RunStatus#CUT_OFF}. Unless it has
 * just ended or failed by itself, its failure is a {@link dev.detsim.StuckError} whose message is the name and the stack of its busiest thread.
 *
 * @param cpu  the CPU time of the whole JVM
 * @param real the real time
 */
public record CutOff(Duration cpu, Duration real) {
}
