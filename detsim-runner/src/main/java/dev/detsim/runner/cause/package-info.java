/** Finds the chain of events that has led to a failure, in the history of a run. */
@NullMarked
package dev.detsim.runner.cause;

import org.jspecify.annotations.NullMarked;
