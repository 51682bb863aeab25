/**
 * The search of error handling, which uses existing tests to drive the main code into its handlers of I/O errors.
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
package dev.detsim.runner.search.handling;

import org.jspecify.annotations.NullMarked;
