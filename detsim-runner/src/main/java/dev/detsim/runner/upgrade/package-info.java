/**
 * What the build plugins change so that a project's tests run in a simulation, and how to undo it for a comparison. The Gradle plugin
 * compiles these sources into its own jar, so they use only Java 17 and no other package of detsim.
 */
@NullMarked
package dev.detsim.runner.upgrade;

import org.jspecify.annotations.NullMarked;
