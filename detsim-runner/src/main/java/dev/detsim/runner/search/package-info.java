/** The exhaustive searches: a fault before each operation, each disk state, and each schedule within a bound on preemptions. */
@NullMarked
package dev.detsim.runner.search;

import org.jspecify.annotations.NullMarked;
