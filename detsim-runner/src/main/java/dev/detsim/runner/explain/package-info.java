/**
 * Finds out why a run has failed: by further runs, and from the history of its events. The result is an
 * {@link dev.detsim.runner.explain.Explanation}, which {@code output} lays out. {@link dev.detsim.runner.explain.Explainer} lists the stages, and
 * {@code Experiments} makes all of their runs.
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
 *
 * <h2>The causal chain</h2>
 *
 * <p>The chain starts from these events:
 *
 * <ul>
 * <li>the last reads of the failing check, and the last events of the failing thread and of blocked threads;
 * <li>events that contain a value that the failure's message quotes, or else the last changes to the collections that
 * the check reads;
 * <li>a statement or message that occurs twice in the failing run, but only once in the nearest passing run;
 * <li>the faults, the delays and the racing accesses;
 * <li>the first accesses whose results differ from those in the nearest passing run.
 * </ul>
 *
 * <p>Causal links lead from a read to the write whose value it saw, and from a waiting thread to the thread that woke
 * it or released the lock. They also lead from a packet to its sender, from a fault to the work that it interrupts, and
 * from an event to earlier statements and disk writes on its node. A report shows the events with the fewest links to a
 * starting event. An event is less likely to be shown if it repeats, or if the nearest passing run has it too.
 *
 * <p>If the trigger has only faults, a memory access appears only if the failing check uses its variable, or if its
 * line has another result in the passing run. These events then come first, even without a link:
 *
 * <ul>
 * <li>the faults, and the work that the last one interrupts;
 * <li>the first exceptions and timeouts of each form that the passing run does not have;
 * <li>the messages between the last fault and the failure;
 * <li>after a crash, the calls that wrote the files that recovery has read.
 * </ul>
 *
 * <h2>The variable of a race</h2>
 *
 * <p>A race has a variable if both accesses were recorded, both use it, and one changes it. Two calls on a concurrent map with different keys have none, and
 * neither have two calls on a collection that the program implements itself.
 */
@NullMarked
package dev.detsim.runner.explain;

import org.jspecify.annotations.NullMarked;
