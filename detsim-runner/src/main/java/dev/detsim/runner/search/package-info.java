/**
 * The exhaustive searches: a fault before each operation, each disk state, and each schedule within a bound on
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
 * <ol>
 * <li>The test runs without faults. If it calls {@code sim.faults}, up to eight of its seeds follow, and further seeds
 * get at most a quarter of the later runs and steps. Elections and recoveries show their call sites only there.
 * <li>Each call site gets one case before any gets a second. Calls that change something come first, and among those
 * the rarest. Lookups such as {@code stat} wait for the later cases, because they change nothing and get no error. Six
 * groups of calls take turns: new connections, sends, changes of file names, writes, fsyncs, and all others. Within a
 * group, the innermost lines take turns, and each line goes through its faults. The first case of a {@code rename} is a
 * crash.
 * <li>If a case reaches a new call site or a new symptom, further cases start from its run. If a process survives the
 * fault of a call that changes a file, one more case also kills it at the end of the faults. Only a restart shows that
 * its files lack what it had in memory. These restarts follow the first cases.
 * <li>A case goes last if it resembles one that has failed, even with a failure from the baseline. It does so if it
 * starts from a failing run, has the same fault at the same call site, or has a fault that has failed most cases at
 * that kind of call.
 * </ol>
 *
 * <p>Each call site keeps three random samples of up to 24 calls: those without an earlier fault, other calls of
 * passing runs, and calls of failing runs. Each call is combined with each fault. At new connections and changes of
 * files, a fault takes turns between calls without and with earlier faults. Other call sites prefer calls with few
 * earlier faults, because seeds already disturb a healthy system there. Among equal calls, the one whose thread has
 * passed the most call sites comes first.
 *
 * <h2>Yields in the schedule search</h2>
 *
 * <p>A thread yields when it calls {@code Thread.yield} or {@code onSpinWait}, polls three times while no thread makes
 * progress, or computes for 50 µs. A switch to the longest-waiting thread is then no preemption, but a switch to any
 * other thread is. At the first three yields of each thread, the search also lets the thread keep running. If it has
 * kept running at all three, it continues for 2,500 scheduling points, which exhausts a bounded spin. Every other yield
 * switches threads.
 */
@NullMarked
package dev.detsim.runner.search;

import org.jspecify.annotations.NullMarked;
