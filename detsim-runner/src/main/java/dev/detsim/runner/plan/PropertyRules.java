package dev.detsim.runner.plan;

import dev.detsim.core.plan.InputOrder;
import java.util.Map;
import java.util.Optional;

/**
 * The requirements of a property's framework on all tries together. Each seed runs one try, so only a sweep can meet them.
 *
 * @param tries           the number of tries that the framework runs without simulation
 * @param order           the assignment of fixed inputs to seeds; empty if all inputs are random
 * @param maxDiscardRatio the maximum number of rejected inputs for each accepted one
 * @param isShrunk        whether a failing input is to be shrunk
 */
public record PropertyRules(int tries, Optional<InputOrder> order, int maxDiscardRatio, boolean isShrunk,
        CoverageCheck coverage) {
    /** Evaluates the checks that a property makes on its statistics. */
    @FunctionalInterface
    public interface CoverageCheck {
        /**
         * Returns the failure of the checks; empty if they hold.
         *
         * @param seed   a seed whose try registers the checks
         * @param counts the sums of the statistics of all tries
         * @throws UnsupportedOperationException if the checks cannot be evaluated, with the reason as its message
         */
        Optional<Throwable> failure(long seed, Map<String, Integer> counts);
    }
}
