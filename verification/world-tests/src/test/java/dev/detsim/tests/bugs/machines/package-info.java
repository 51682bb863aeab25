/**
 * Mistakes of programs that work on the machine of their author: they rely on what differs between machines, or between two starts
 * of a JVM. Beside each stands its corrected twin.
 */
@NullMarked
package dev.detsim.tests.bugs.machines;

import org.jspecify.annotations.NullMarked;
