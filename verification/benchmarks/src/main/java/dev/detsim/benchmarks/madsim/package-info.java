/**
 * The programs that {@code build/compare madsim} measures. Each has a counterpart in {@code src/main/rust} that must do the same work.
 * A program checks the result of each operation, and returns the number of operations.
 */
@NullMarked
package dev.detsim.benchmarks.madsim;

import org.jspecify.annotations.NullMarked;
