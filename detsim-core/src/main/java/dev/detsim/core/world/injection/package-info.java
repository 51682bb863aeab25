/** The choices that a run makes, and the faults and delays that its plan binds to places in the code. */
@NullMarked
package dev.detsim.core.world.injection;

import org.jspecify.annotations.NullMarked;
