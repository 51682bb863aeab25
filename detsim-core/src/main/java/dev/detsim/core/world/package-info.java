/** The assembly of one run, and its adapters to the hooks, the scheduler and the drivers. */
@NullMarked
package dev.detsim.core.world;

import org.jspecify.annotations.NullMarked;
