/** Divides a search among the jobs of a CI scheduler, and stores their results so that they add up to one report. */
@NullMarked
package dev.detsim.runner.search.shard;

import org.jspecify.annotations.NullMarked;
