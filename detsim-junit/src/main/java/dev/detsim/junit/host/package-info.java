/** Turns the tests that the engine has found into sweeps, in a JVM that can simulate. */
@NullMarked
package dev.detsim.junit.host;

import org.jspecify.annotations.NullMarked;
