/** The kinds of searches, and what each has left out. */
@NullMarked
package dev.detsim.runner.coverage;

import org.jspecify.annotations.NullMarked;
