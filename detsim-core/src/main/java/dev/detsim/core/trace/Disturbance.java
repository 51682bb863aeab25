package dev.detsim.core.trace;

/**
 * Something that a plan injects into a run: a {@code FaultEvent} or a {@code Delay}. Both are in the package of plans, which depends on this
 * one, so a recording refers to them through this type.
 */
public interface Disturbance {
    /** Returns its line in a plan. */
    String line();
}
