package dev.detsim.runner.finding;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the runs of a test have shown, apart from failures.
 *
 * @param about       the subject's description of the test; empty for the subject itself
 * @param isSwept     whether a seed of the sweep has reached the test
 * @param passingSeed the first seed of the sweep in which it passed
 * @param abort       the first failed assumption or known failure
 */
public record Evidence(Optional<Record> about, boolean isSwept, OptionalLong passingSeed, Optional<Throwable> abort) {
    /** The evidence of no run. */
    public static final Evidence NONE = new Evidence(Optional.empty(), false, OptionalLong.empty(), Optional.empty());

    /** Returns the sum of this and later evidence. The description comes from the first passing seed, if there is one. */
    Evidence and(Evidence later) {
        return passingSeed.isPresent() ? this
                : new Evidence(later.passingSeed.isPresent() ? later.about : about.or(later::about),
                        isSwept || later.isSwept,
                        later.passingSeed, abort.or(later::abort));
    }
}
