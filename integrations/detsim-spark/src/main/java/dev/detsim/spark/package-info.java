/** Sweeps on Apache Spark. */
@NullMarked
package dev.detsim.spark;

import org.jspecify.annotations.NullMarked;
