package dev.detsim.runner.run;

import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Estimates the margin of a failure: the least time by which its delays must hold the program up in total. It halves the list of delays as long
 * as one half suffices, and then bisects their length. That takes logarithmically many runs.
 *
 * @param nanos      gives the length of a delay
 * @param withLength gives a copy of a delay with another length
 * @param fails      tells whether a run with only these delays has the failure
 * @param <T>        an injected delay, or a fault that delays
 */
record Margins<T>(ToLongFunction<T> nanos, BiFunction<T, Long, T> withLength, Predicate<List<T>> fails) {
    /** The shortest margin, in microseconds. A slow node needs about as long to wake a thread. Each further margin is twice the last. */
    static final long SHORTEST = 125;

    /** Returns the margin in microseconds, given delays that cause the failure. */
    long of(List<T> all) {
        var needed = fewest(all.stream().sorted(Comparator.comparingLong(nanos).reversed()).toList());
        long total = needed.stream().mapToLong(nanos).sum();
        int failing = 0;
        while (nanosOf(failing) < total) {
            failing++;
        }
        for (int passing = -1; failing - passing > 1;) {
            int level = (passing + failing) / 2;
            if (fails.test(scaled(needed, (double) nanosOf(level) / (double) total))) {
                failing = level;
            } else {
                passing = level;
            }
        }
        return SHORTEST << failing;
    }

    private List<T> fewest(List<T> some) {
        if (some.size() <= 1) {
            return some;
        }
        var longer = List.copyOf(some.subList(0, some.size() / 2));
        var shorter = List.copyOf(some.subList(some.size() / 2, some.size()));
        return fails.test(longer) ? fewest(longer) : fails.test(shorter) ? fewest(shorter) : some;
    }

    private List<T> scaled(List<T> some, double factor) {
        return some.stream()
                .map(each -> withLength.apply(each, Math.max(1, Math.round((double) nanos.applyAsLong(each) * factor))))
                .toList();
    }

    private static long nanosOf(int level) {
        return TimeUnit.MICROSECONDS.toNanos(SHORTEST << level);
    }
}
