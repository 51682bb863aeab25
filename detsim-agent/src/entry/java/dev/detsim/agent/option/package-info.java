/** Finds options by their names. The Gradle plugin compiles this package into its own jar, so it uses only Java 17 and no other package of detsim. */
@NullMarked
package dev.detsim.agent.option;

import org.jspecify.annotations.NullMarked;
