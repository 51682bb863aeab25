package dev.detsim.core.plan;

/** The moment at which a delay happens. {@code toString} returns its form in plans. */
public sealed interface Anchor permits Position, Hint {
}
