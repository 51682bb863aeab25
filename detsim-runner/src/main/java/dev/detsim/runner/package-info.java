/** Sweeps without JUnit: {@link dev.detsim.runner.SeedSweep} runs a simulation under many seeds. The packages below this one are internal. */
@NullMarked
package dev.detsim.runner;

import org.jspecify.annotations.NullMarked;
