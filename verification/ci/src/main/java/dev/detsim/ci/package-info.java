/**
 * The logic of {@code .ci/run}. {@code Planner} selects the slow tests of a run, {@code ExecutionCheck} compares them with Surefire's reports,
 * and {@code Summary} prints the times. No decision depends on a clock.
 */
@NullMarked
package dev.detsim.ci;

import org.jspecify.annotations.NullMarked;
