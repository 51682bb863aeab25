/** Explains failures. {@link dev.detsim.runner.failure.Explainer} lists the stages, and {@code Experiments} makes all of their runs. */
@NullMarked
package dev.detsim.runner.failure;

import org.jspecify.annotations.NullMarked;
