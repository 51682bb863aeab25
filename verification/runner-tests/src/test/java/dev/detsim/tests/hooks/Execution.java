package dev.detsim.tests.hooks;

/**
 * Where tests have executed a rewrite rule or a hook method.
 *
 * @param isInside    whether it ran in simulated code
 * @param isOnCarrier whether it ran on a world's carrier, which includes real mode and the scheduler
 */
record Execution(String name, boolean isInside, boolean isOnCarrier) {
}
