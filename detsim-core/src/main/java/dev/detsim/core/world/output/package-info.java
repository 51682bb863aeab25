/** The standard output and error of simulated processes. */
@NullMarked
package dev.detsim.core.world.output;

import org.jspecify.annotations.NullMarked;
