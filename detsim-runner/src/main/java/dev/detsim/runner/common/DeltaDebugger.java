package dev.detsim.runner.common;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Removes ever smaller ranges of a list, as long as the rest still fails. It is a simple form of delta debugging (A. Zeller, R. Hildebrandt:
 * Simplifying and Isolating Failure-Inducing Input, 2002). One call tests fewer than three candidates for each part. If a single part matters,
 * it tests about twice the binary logarithm of their number.
 */
public final class DeltaDebugger {
    private DeltaDebugger() {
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
