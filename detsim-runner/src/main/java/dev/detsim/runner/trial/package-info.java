/** What a test runs and where: its seeds, their options, and the JVMs, clocks and console that they use. */
@NullMarked
package dev.detsim.runner.trial;

import org.jspecify.annotations.NullMarked;
