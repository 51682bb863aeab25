/**
 * Turns a test and its options into plans, and keeps the directory of saved plans. A plan describes one run;
 * {@link dev.detsim.core.plan.RunPlan} is its model. The {@link dev.detsim.runner.plan.Planner} creates a
 * {@link dev.detsim.runner.plan.Trial}, which has the plan of each seed.
 */
@NullMarked
package dev.detsim.runner.plan;

import org.jspecify.annotations.NullMarked;
