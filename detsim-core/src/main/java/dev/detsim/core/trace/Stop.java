package dev.detsim.core.trace;

import java.util.Optional;

/**
 * A scheduling decision that keeps one thread from running.
 *
 * @param thread the thread, such as {@code n1.2/7}
 * @param point  the access or scheduling point before which it stops, counted from 1 after a cut; 0 if it is already waiting for its turn
 * @param nanos  the duration of an injected delay; 0 for a preemption
 * @param next   for a preemption, the thread that runs instead
 */
public record Stop(String thread, long point, long nanos, Optional<String> next) {
    /** Returns the same stop at another point of its thread. */
    public Stop at(long other) {
        return new Stop(thread, other, nanos, next);
    }
}
