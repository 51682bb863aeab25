/**
 * What the runs of a test have shown: its findings, its coverage, the baseline that excuses findings, and the
 * {@link dev.detsim.runner.finding.Judge} of its verdict. This package starts no run. It names a finding in a few lines, and gives the command that
 * reproduces it; whole reports belong to {@code output}.
 *
 * <p>A finding is one bug, so this package also decides whether two failures are the same.
 * {@link dev.detsim.runner.finding.FailureIdentity} has every such rule.
 *
 * <h2>The same failure of one test</h2>
 *
 * <p>The exceptions and their root causes have the same class, lines and message, apart from values such as numbers. The lines are the two innermost frames
 * outside the JDK and the test libraries, and all frames in test code: the directory or jar of the test class, and that class's supertypes. An assertion
 * method that is called from two lines therefore gives two failures. A deadlock has only its first line, and an exceeded time limit has none. The causes in
 * the servers must be the same too. If such a cause keeps a workload from recovering, it does not matter which of its checks has noticed that.
 *
 * <h2>Tests with one cause</h2>
 *
 * <p>Two plain tests share a report in these cases:
 *
 * <ul>
 * <li>In a race condition, the thread that comes too late has the same stack, and the same line overtakes it. That line
 * does not matter if it is test code, or if both threads run the same operation.
 * <li>An exception needs no trigger. The failures have the same classification, and their root causes have the same
 * class, message and five innermost frames.
 * <li>A class, method or field is missing. The failures have the same classification, and their root causes have the
 * same class and message.
 * <li>The flaky-test search names the same earlier tests, after which both tests fail.
 * </ul>
 *
 * <p>A comparison of stacks leaves out the test code at their outer end, and the frames of the JDK and of test
 * libraries. If fewer than two frames would remain, the test code counts too, unless both racing accesses are in one
 * method. If a static initializer fails, the later uses of its class count as the initializer's own exception. If
 * shrinking has not found the racing accesses, a bisection looks for them.
 *
 * <p>A test that has a known exception in all of its seeds, and in at least two, is not replayed. It is still compared
 * with a plain JVM, and gets a report of its own if that gives another classification. A test with a known race is not
 * shrunk, unless {@code detsim.report} or {@code detsim.corpus} needs its minimal plan.
 *
 * <p>A shared assertion, timeout or deadlock is no evidence of one cause, because different bugs can lead to it. Simulations are not grouped, and neither are
 * failures that need a fault, or races that also fail without any preemption or delay. Each test JVM prints its own report on a cause, but the Maven plugin's
 * table has one row for all JVMs and modules.
 *
 * <h2>Baseline entries</h2>
 *
 * <p>Besides its test, an entry's identifier depends on these facts:
 *
 * <ul>
 * <li>For an exception and each of its causes: the class, the message without values, and the code of its lines. Those are the lines in test code, and the
 * two innermost ones elsewhere in the program. Lines of one method that use the same names and constants are told apart by their order.
 * <li>For soft assertions: each failed assertion, like an exception of its own. If a message has only a numbered list under a heading such as "2 assertions
 * failed:", only the words of each item count. TestNG's {@code SoftAssert} has one identifier for each combination of failed assertions.
 * <li>For the anomalies of a workload or a checker: the first line of each, without values.
 * <li>For leaked threads: their names, without numbers.
 * <li>For a data race: the field, or the methods that access the object.
 * <li>For a finding in error handling: its oracle, and its line or its overload in the main code.
 * <li>If the test starts nodes: the cause in a server with the callers of its exception, or that there was none.
 * <li>What the failure has needed; see {@link dev.detsim.runner.finding.Need}.
 * </ul>
 *
 * <p>If threads wait for each other in a cycle, only those threads identify a deadlock or an exceeded time limit. Otherwise, each thread on any node that is
 * inside the project's code counts, with its five innermost methods there. These threads do not count, because their place is a matter of chance:
 *
 * <ul>
 * <li>a thread that waits without a timeout for the lock of another busy thread;
 * <li>a periodic task that has run during the last tenth of the run;
 * <li>a thread that has only code from jars on its stack, unless it has waited without a timeout for that last tenth, and not for new work.
 * </ul>
 */
@NullMarked
package dev.detsim.runner.finding;

import org.jspecify.annotations.NullMarked;
