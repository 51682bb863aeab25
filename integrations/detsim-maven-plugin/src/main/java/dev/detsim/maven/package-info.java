/** The plugin for Maven. */
@NullMarked
package dev.detsim.maven;

import org.jspecify.annotations.NullMarked;
