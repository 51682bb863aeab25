/** Running many seeds, in parallel, and adding up what they did. */
@NullMarked
package dev.detsim.runner.sweep;

import org.jspecify.annotations.NullMarked;
