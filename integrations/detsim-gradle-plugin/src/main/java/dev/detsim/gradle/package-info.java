/** The plugin for Gradle. */
@NullMarked
package dev.detsim.gradle;

import org.jspecify.annotations.NullMarked;
