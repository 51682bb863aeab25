/** The programs that {@code build/compare} measures. They use only API that old commits have too. */
@NullMarked
package dev.detsim.workloads;

import org.jspecify.annotations.NullMarked;
