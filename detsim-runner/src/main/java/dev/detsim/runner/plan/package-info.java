/** Turns a test and its options into plans. A plan describes one run; {@link dev.detsim.core.plan.RunPlan} is its model. */
@NullMarked
package dev.detsim.runner.plan;

import org.jspecify.annotations.NullMarked;
