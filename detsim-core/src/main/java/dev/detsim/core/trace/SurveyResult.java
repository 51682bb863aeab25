package dev.detsim.core.trace;

import dev.detsim.core.random.SeedInput;
import java.util.Set;

/**
 * What a run has shown about the further seeds of its test.
 *
 * @param inputs     the ways in which the seed has influenced it
  * @param mayShareData whether code that the race detector checks has run in a second thread of the program
 * @param setUpNanos the real time that it has spent in real mode. Most of that is class loading, which later runs do not repeat
 */
public record SurveyResult(Set<SeedInput> inputs, boolean mayShareData, long setUpNanos) {
}
