/** The record of a run: its trace, events, counters and outcome, and the tools that explain a failure. */
@NullMarked
package dev.detsim.core.world.diagnostics;

import org.jspecify.annotations.NullMarked;
