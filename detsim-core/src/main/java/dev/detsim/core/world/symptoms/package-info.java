/** Keeps the record of symptoms. It only watches a run, in real mode, so it changes no trace hash. */
@NullMarked
package dev.detsim.core.world.symptoms;

import org.jspecify.annotations.NullMarked;
