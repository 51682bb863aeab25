/** Shrinks a failing run to its minimal trigger, and finds the decisive moments of that trigger. */
@NullMarked
package dev.detsim.runner.explain.shrink;

import org.jspecify.annotations.NullMarked;
