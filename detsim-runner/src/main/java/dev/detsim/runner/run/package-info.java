/**
 * Executes the runs of every search, in parallel and within a deadline. {@link dev.detsim.runner.run.Runs} has each run classified once, and
 * adds it to the record of its test. Code that chooses what to run belongs to {@code search}.
 */
@NullMarked
package dev.detsim.runner.run;

import org.jspecify.annotations.NullMarked;
