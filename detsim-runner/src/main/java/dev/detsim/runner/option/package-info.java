/** The options: their names, syntax and sources, and the parsed {@link dev.detsim.runner.option.Settings} that all later stages read. */
@NullMarked
package dev.detsim.runner.option;

import org.jspecify.annotations.NullMarked;
