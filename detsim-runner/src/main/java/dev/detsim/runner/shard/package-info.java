/** Sweeps in units: jobs of a scheduler run the seeds, and their results add up to one report. */
@NullMarked
package dev.detsim.runner.shard;

import org.jspecify.annotations.NullMarked;
