/** What a failure takes: the fewest faults and hold-ups of a run with which it still fails alike. */
@NullMarked
package dev.detsim.runner.shrink;

import org.jspecify.annotations.NullMarked;
