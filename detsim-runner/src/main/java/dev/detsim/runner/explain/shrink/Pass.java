package dev.detsim.runner.explain.shrink;

import java.util.Optional;

/** One way to make a trigger smaller. {@link Passes} repeats all of them, and keeps a result only if it is smaller. */
@FunctionalInterface
interface Pass {
    /** Returns a trigger that also fails, or empty if the pass has found none. */
    Optional<Trigger> apply(Trigger failing, Attempts attempts);
}
