/** The lifecycle of a run and of its processes: start, checks between steps, kills and the end. */
@NullMarked
package dev.detsim.core.world.lifecycle;

import org.jspecify.annotations.NullMarked;
