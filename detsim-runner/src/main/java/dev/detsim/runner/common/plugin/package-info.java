/**
 * The rules that the runner shares with the build plugins: the names of options, the words of a reproduce command, the choice of a JVM's
 * compiler and collector, the upgrades of a project's libraries, and the heartbeat on the console.
 *
 * <p>The Gradle plugin compiles these sources into its own jar, so they use only Java 17 and the other packages that it compiles.
 */
@NullMarked
package dev.detsim.runner.common.plugin;

import org.jspecify.annotations.NullMarked;
