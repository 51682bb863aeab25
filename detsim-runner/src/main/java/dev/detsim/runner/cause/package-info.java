/**
 * Finds the chain of events that has led to a failure, in the history of a run.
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
package dev.detsim.runner.cause;

import org.jspecify.annotations.NullMarked;
