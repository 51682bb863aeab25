package dev.detsim.runner.search;

import dev.detsim.runner.common.Figures;
import dev.detsim.runner.run.Tally;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Estimates how likely further seeds show something new. A thing is a counter and the power of two up to which it went, such as a fault that
 * struck five to eight times.
 *
 * <p>As Good and Turing found, things that one seed alone has shown come up as often as things that none has shown yet. Of so many new things in as
 * many seeds as there were, that none comes in {@code m} more has the probability {@code (n / (n + m)) ^ (once + 1/2)}, if all rates
 * were equally likely before (Jeffreys' prior for that of a Poisson process).
 *
 * @param seeds how many seeds there were
 * @param once  how many things one seed alone has shown
 */
record Novelty(long seeds, long once) {
    /** From fewer seeds, the estimate would reach too far. */
    static final int LEAST = 500;
    private static final int NEXT = 1000;

    /** That of a sweep. */
    static Novelty of(Tally tally) {
        return new Novelty(tally.seeds(), tally.counters().values().stream()
                .flatMapToLong(spread -> LongStream.of(spread.magnitudes())).filter(count -> count == 1).count());
    }

    /** The line of the summary; empty after a short sweep. */
    static Optional<String> line(Tally tally) {
        return tally.seeds() < LEAST ? Optional.empty()
                : Optional.of("  chance that another %s take a counter into a new range: %s".formatted(
                        Figures.count(NEXT, "seed"), of(tally).spoken()));
    }

    private String spoken() {
        var percent = Math.round(100 * within(NEXT));
        return percent < 1 ? "less than 1%" : percent > 99 ? "more than 99%" : "about %d%%".formatted(percent);
    }

    /** The probability that so many further seeds show anything that none has shown yet. */
    double within(int more) {
        return 1 - Math.pow((double) seeds / (seeds + more), once + 0.5);
    }
}
