/** Ready-made workloads for simulations, each with its check. Start with {@link dev.detsim.workload.Workload}. */
@NullMarked
package dev.detsim.workload;

import org.jspecify.annotations.NullMarked;
