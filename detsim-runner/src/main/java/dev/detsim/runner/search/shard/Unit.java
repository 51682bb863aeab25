package dev.detsim.runner.search.shard;

import dev.detsim.runner.plan.Seeds;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A part of the seeds of a sweep, which one job runs.
 *
 * @param index which, from 0 on
 * @param count how many there are
 */
public record Unit(int index, int count) {
    /** Checks that there is such a unit. */
    public Unit {
        if (index < 0 || index >= count) {
            throw new IllegalArgumentException(
                    """
                            there is no shard [%d]: expected 0 to %d, because detsim.shards is %d; start exactly one job per shard, with array indexes that begin at 0\
                            """
                            .formatted(index, count - 1, count));
        }
    }

    /** All units, in their order. */
    static List<Unit> all(int count) {
        return IntStream.range(0, count).mapToObj(index -> new Unit(index, count)).toList();
    }

    /** Its share: all units together have all seeds, in their order, and as many each as that allows. */
    public Seeds of(Seeds all) {
        var first = first(all, index);
        return all.part(first, first(all, index + 1) - first);
    }

    private int first(Seeds all, int unit) {
        return (int) ((long) all.count() * unit / count);
    }
}
