/**
 * The exhaustive searches: a fault before each operation, each disk state, an error for each handler, and each schedule within a bound on
 * preemptions.
 *
 * <h2>Faults beyond the limit</h2>
 *
 * <p>If there are more cases than the limit allows, each code location gets an equal part, spread evenly over the run.
 * A location consists of two frames. The first is the innermost one outside the JDK. If that is in a library, the
 * second is the project's line that called the library, and otherwise the nearest caller outside the JDK.
 *
 * <p>With pairs, each first fault gets the limit divided by the number of first faults as its second faults, for each
 * of its disk states. Every location that is reached after the first fault gets at least one.
 *
 * <h2>The order of the cases by call site</h2>
 *
 * <p>The test runs without faults. If it calls {@code sim.faults}, up to eight of its seeds follow, and further seeds
 * get at most a quarter of the later runs and steps. Each call stack keeps three random samples of up to 24 calls:
 * those without an earlier fault, other calls of passing runs, and calls of failing runs. Each call is combined with
 * each fault.
 *
 * <p>{@code CallSiteAgenda} orders the cases, {@code CallSiteFaults.Form} orders the faults of a call, and
 * {@code Backoff} postpones the relatives of a failing case. The order is tuned on ZooKeeper, BookKeeper, Kafka and
 * Ratis. Their bugs show most often at calls that change a file, under lasting errors, in the first case of a call
 * stack, and in a restart after a survived fault. Use {@code build/score} to measure a change.
 *
 * <h2>Yields in the schedule search</h2>
 *
 * <p>A thread yields when it calls {@code Thread.yield} or {@code onSpinWait}, polls three times while no thread makes
 * progress, or computes for 50 µs. A switch to the longest-waiting thread is then no preemption, but a switch to any
 * other thread is. At the first three yields of each thread, the search also lets the thread keep running. If it has
 * kept running at all three, it continues for 2,500 scheduling points, which exhausts a bounded spin. Every other yield
 * switches threads.
 *
 * <h2>Error handling</h2>
 *
 * <p>This search uses existing tests to drive the main code into its handlers of I/O errors.
 *
 * <p>The first seed of each class lists the call stacks of its tests. Each stack is then driven by its cheapest test that also
 * passes alone. The places in the main code take turns, so each gets one case before any gets a second. At a place, the first error of each
 * stack comes first, then its other errors and later calls. An error also gets a lasting case if the program has repeated its call. If the
 * program has absorbed an error of a file and the test has passed, further tests try that stack, because a stricter one may notice the damage.
 *
 * <p>A case never fails. Its oracles return bugs, of which the search keeps the worst for each place. The plan of such a finding names its
 * oracle, and so fails when it runs.
 */
@NullMarked
package dev.detsim.runner.search.exhaustive;

import org.jspecify.annotations.NullMarked;
