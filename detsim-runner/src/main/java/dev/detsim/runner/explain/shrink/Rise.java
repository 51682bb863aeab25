package dev.detsim.runner.explain.shrink;

import dev.detsim.core.trace.ThreadStack;

/**
 * A scheduling decision that makes a failure much more likely.
 *
 * @param stopped the thread that the decision keeps from running
 * @param before  the number of random continuations that fail without the decision
 * @param after   the number that fail with it
 * @param samples the number of continuations of each kind
 */
public record Rise(ThreadStack stopped, int before, int after, int samples) {
}
