/**
 * Histories of client operations, and checkers for them. Record a {@link dev.detsim.check.History}, and pass it to
 * {@link dev.detsim.check.Linearizability} or to one of the classes named {@code Checker}. Nothing here uses the simulator: a history may come
 * from simulated clients or from a real cluster.
 */
@NullMarked
package dev.detsim.check;

import org.jspecify.annotations.NullMarked;
