/** Runs tests in a JVM that can simulate, on behalf of one that may not be able to. Compiled for Java 17. */
@NullMarked
package dev.detsim.runner.jvm.launch;

import org.jspecify.annotations.NullMarked;
