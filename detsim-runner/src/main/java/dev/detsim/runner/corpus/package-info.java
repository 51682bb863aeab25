/** The directory of saved plans. */
@NullMarked
package dev.detsim.runner.corpus;

import org.jspecify.annotations.NullMarked;
