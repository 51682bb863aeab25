/**
 * Mistakes with the less common classes of {@code java.util.concurrent}: programs that the schedule was not tuned for. Beside each
 * stands its corrected twin.
 */
@NullMarked
package dev.detsim.tests.bugs.corners;

import org.jspecify.annotations.NullMarked;
