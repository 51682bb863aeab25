package dev.detsim.check;

/** The order in which a queue or log promises to deliver messages to each receiver. Repeated deliveries do not count. */
public enum Ordering {
    /** Any order is allowed. */
    NONE,
    /** A message comes after those that were acknowledged to its sender before it was sent. */
    PER_SENDER,
    /** A message comes after all that were acknowledged before it was sent. All receivers of a log see the same order. */
    TOTAL
}
