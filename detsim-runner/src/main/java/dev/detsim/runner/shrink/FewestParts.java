package dev.detsim.runner.shrink;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Looks for the fewest parts of a list that still fail, by leaving out ever smaller stretches of it. If one part alone matters, some
 * twice the binary logarithm of their number is tried. A simple form of delta debugging (A. Zeller, R. Hildebrandt: Simplifying and
 * Isolating Failure-Inducing Input, 2002).
 */
final class FewestParts {
    private FewestParts() {
    }

    /** Some parts, in their order, that fail as all do; without any one of them, the others do not. */
    static <T> List<T> of(List<T> all, Predicate<List<T>> fails) {
        if (all.isEmpty() || fails.test(List.of())) {
            return List.of();
        }
        var kept = all;
        for (int length = Math.max(1, all.size() / 2);; length = Math.max(1, length / 2)) {
            var fewer = without(kept, length, fails);
            if (length == 1 && fewer.size() == kept.size()) {
                return kept;
            }
            kept = fewer;
        }
    }

    /** From the end, since what is left out changes all that comes after it. */
    private static <T> List<T> without(List<T> parts, int length, Predicate<List<T>> fails) {
        var kept = parts;
        for (int end = parts.size(); end > 0; end -= length) {
            var fewer = new ArrayList<>(kept.subList(0, Math.max(0, end - length)));
            fewer.addAll(kept.subList(end, kept.size()));
            kept = !fewer.isEmpty() && fails.test(fewer) ? fewer : kept;
        }
        return kept;
    }
}
