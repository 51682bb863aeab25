/** The checks of a test. A phase chooses runs; the executor makes and records them, and the judge decides. */
@NullMarked
package dev.detsim.runner.phase;

import org.jspecify.annotations.NullMarked;
