/** Runs tests on a project's own JDK and JUnit, for comparison with a simulation. This code uses only Java 8 and JUnit Platform 1.0. */
@NullMarked
package dev.detsim.junit.plain;

import org.jspecify.annotations.NullMarked;
