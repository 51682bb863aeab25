/** Discovers simulations and reports their results, in the JVM of the build. Compiled for Java 17. */
@NullMarked
package dev.detsim.junit.engine;

import org.jspecify.annotations.NullMarked;
