/**
 * The parts of a reproduce command that the runner and the build plugins share. The Gradle plugin compiles these sources into its own jar,
 * so they use only Java 17 and the other packages that it compiles.
 */
@NullMarked
package dev.detsim.runner.command;

import org.jspecify.annotations.NullMarked;
