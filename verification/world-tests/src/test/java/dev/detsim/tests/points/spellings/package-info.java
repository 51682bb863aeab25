/** One check-then-act race in many spellings. The package uses only the JDK, so that a test can also load it from a jar. */
@NullMarked
package dev.detsim.tests.points.spellings;

import org.jspecify.annotations.NullMarked;
