package dev.detsim.runner.explain.shrink;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.trace.Disturbance;
import dev.detsim.runner.common.DeltaDebugger;
import java.util.HashSet;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** The pass that removes ranges of a trigger's parts with the {@link DeltaDebugger}. */
final class RangeRemoval {
    /** A trigger with at most this many faults and delays is not worth trying under other schedules. */
    private static final int SMALL_TRIGGER = 2;

    private RangeRemoval() {
    }

    /**
     * Returns the pass that tries each candidate under so many schedules. Removing a part changes all that follows, so a smaller trigger may
     * fail only under another schedule. Equal parts are kept or removed together.
     */
    static Pass underSchedules(int schedules) {
        return (failing, attempts) -> {
            if (schedules > 1 && Part.injected(failing.parts(), Disturbance.class).count() <= SMALL_TRIGGER) {
                return Optional.empty();
            }
            var found = new AtomicReference<>(failing);
            DeltaDebugger.minimize(failing.parts().stream().distinct().toList(), attempts::isOver, some -> {
                var kept = new HashSet<>(some);
                var candidate =
                        requireNonNull(found.get()).with(failing.parts().stream().filter(kept::contains).toList());
                var variant = attempts.failingVariant(candidate, schedules);
                variant.ifPresent(found::set);
                return variant.isPresent();
            });
            return Optional.ofNullable(found.get());
        };
    }
}
