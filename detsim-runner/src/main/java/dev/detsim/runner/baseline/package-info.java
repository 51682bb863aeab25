/** The known failures of {@code detsim.baseline}. */
@NullMarked
package dev.detsim.runner.baseline;

import org.jspecify.annotations.NullMarked;
