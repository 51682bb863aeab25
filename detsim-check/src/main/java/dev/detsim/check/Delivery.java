package dev.detsim.check;

/** How often a queue or log promises to deliver a message whose send it has acknowledged. */
public enum Delivery {
    /** A message can be lost, but not duplicated. */
    AT_MOST_ONCE,
    /** A message can be duplicated, but not lost. */
    AT_LEAST_ONCE,
    /** A message is neither lost nor duplicated. */
    EXACTLY_ONCE
}
