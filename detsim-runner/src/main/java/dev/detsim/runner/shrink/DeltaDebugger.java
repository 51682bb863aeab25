package dev.detsim.runner.shrink;

import static java.util.Objects.requireNonNull;

import dev.detsim.core.trace.Disturbance;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Removes ever smaller ranges of a list, as long as the rest still fails. It is a simple form of delta debugging (A. Zeller, R. Hildebrandt:
 * Simplifying and Isolating Failure-Inducing Input, 2002). One call tests fewer than three candidates for each part. If a single part matters,
 * it tests about twice the binary logarithm of their number.
 */
public final class DeltaDebugger {
    /** A trigger with at most this many faults and delays is not worth trying under other schedules. */
    private static final int SMALL_TRIGGER = 2;

    private DeltaDebugger() {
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
            minimize(failing.parts().stream().distinct().toList(), attempts::isOver, some -> {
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

    /** Returns a subsequence that fails. It builds no candidate once the time is over. */
    public static <T> List<T> minimize(List<T> all, BooleanSupplier isOver, Predicate<List<T>> fails) {
        if (all.isEmpty() || fails.test(List.of())) {
            return List.of();
        }
        var kept = all;
        for (int length = Math.max(1, all.size() / 2); length > 0; length /= 2) {
            // From the end, because a removal changes all that comes after it.
            for (int end = kept.size(); end > 0 && kept.size() > 1 && !isOver.getAsBoolean(); end -= length) {
                var fewer = new ArrayList<>(kept.subList(0, Math.max(0, end - length)));
                fewer.addAll(kept.subList(end, kept.size()));
                kept = !fewer.isEmpty() && fails.test(fewer) ? fewer : kept;
            }
        }
        return kept;
    }
}
