/**
 * Programs with known concurrency bugs, and how many seeds it takes to find them. The programs know nothing of detsim: each is
 * ordinary Java that fails, on a plain JVM too, if its threads meet in an unlucky way.
 */
@NullMarked
package dev.detsim.tests.bugs;

import org.jspecify.annotations.NullMarked;
