/**
 * Decides whether two failures are the same. {@link dev.detsim.runner.identity.FailureIdentity} has every such rule.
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
 */
@NullMarked
package dev.detsim.runner.identity;

import org.jspecify.annotations.NullMarked;
