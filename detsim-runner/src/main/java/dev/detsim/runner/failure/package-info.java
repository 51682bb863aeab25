/**
 * Explains failures. {@link dev.detsim.runner.failure.Explainer} lists the stages, and {@code Experiments} makes all of
 * their runs.
 *
 * <h2>Time for the stages</h2>
 *
 * <p>Shrinking leaves 40% of the remaining time, but at most a minute, to the later stages. The input of a property
 * gets half of the remaining time, and the comparison a fifth. The comparison, classification and grouping try no
 * further seed after 20 s for each failing seed. Unless the user sets {@code detsim.explain}, the same holds for the
 * input. A stage gives up after its JVM has died six times.
 *
 * <p>Unless the user sets {@code detsim.explain}, one seed may use as much CPU time for shrinking as 250 runs take, but
 * at least 20 s and at most 200 s. The last quarter of that time is reserved for the decisive moments. Two more runs
 * then record the reads and writes.
 *
 * <p>Some experiments still run after the time is spent:
 *
 * <ul>
 * <li>A replay that has begun in a fresh JVM runs to its end. Each later failure is replayed once, in the JVM of the
 * sweep.
 * <li>If the option is set to more than 0, the classification and grouping of plain tests get 20 s more in total.
 * <li>If it is not set, each classification, grouping and recording of details gets at least two minutes.
 * </ul>
 *
 * <p>When the time is over, the running experiment is cut off. The start of a JVM, a replay, and the stages classification, grouping and details can overrun
 * the limit. If the JVM of an experiment dies, nothing is concluded from that experiment, and the next one runs in a new JVM.
 *
 * <h2>Traced code</h2>
 *
 * <p>The details record the memory accesses of the project's own classes. They also record those of a library class in which a thread was delayed or has
 * failed, or whose code ran near the decisive moments. A delay or a race at a call of a socket does not count, because the order that matters is at the server.
 * Only the last few thousand events before the failure are kept, plus a few thousand around each recent fault, delay, preemption or spurious wakeup.
 */
@NullMarked
package dev.detsim.runner.failure;

import org.jspecify.annotations.NullMarked;
