package dev.detsim.check;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Searches for the adds that each read of a counter includes. That is the subset sum problem, so the work for each read is limited. Beyond the
 * limit, the search forgets the earlier reads or skips the read, which can only hide an anomaly.
 */
final class CounterSearch {
    /** Maximum number of adds that may or may not be part of a read. */
    private static final int MOST_PENDING = 10;
    /** Maximum number of explanations that are carried to the next read. */
    private static final int MOST_EXPLANATIONS = 64;
    private static final Set<Map<Integer, Integer>> NOTHING_READ = Set.of(Map.of());

    private final Deque<Operation<CounterOp, Long>> future;
    private final NavigableSet<Operation<CounterOp, Long>> pending = new TreeSet<>(CounterChecker.BY_END);
    private long acknowledged;
    /** Each explanation maps the number of a pending add to the earliest end of a read that includes it. */
    private Set<Map<Integer, Integer>> explanations = NOTHING_READ;

    CounterSearch(List<Operation<CounterOp, Long>> adds) {
        future = new ArrayDeque<>(adds);
    }

    /** Returns false if no set of adds explains the read. Call it for the successful reads, in the order of their invocations. */
    boolean accepts(Operation<CounterOp, Long> read) {
        while (!future.isEmpty() && future.element().invoked() < read.end()) {
            pending.add(future.remove());
        }
        while (!pending.isEmpty() && pending.first().end() < read.invoked()) {
            acknowledged += CounterChecker.delta(pending.first());
            pending.remove(pending.first());
        }
        if (pending.size() > MOST_PENDING) {
            return true;
        }
        var next = new LinkedHashSet<Map<Integer, Integer>>();
        explanations.forEach(before -> extend(before, read, next));
        explanations = next.size() > MOST_EXPLANATIONS ? NOTHING_READ : next;
        return !next.isEmpty();
    }

    private void extend(Map<Integer, Integer> before, Operation<CounterOp, Long> read,
            Set<Map<Integer, Integer>> next) {
        var kept = new TreeMap<Integer, Integer>();
        var optional = new ArrayList<Operation<CounterOp, Long>>();
        long rest = read.output() - acknowledged;
        for (var add : pending) {
            int since = before.getOrDefault(add.invoked(), Operation.NEVER);
            // All times before this read are alike from now on, so that equal explanations merge.
            kept.put(add.invoked(), since < read.invoked() ? -1 : since);
            if (since < read.invoked()) {
                rest -= CounterChecker.delta(add);
            } else if (add.invoked() < read.end()) {
                optional.add(add);
            }
        }
        long[] sums = subsetSums(optional);
        for (int subset = 0; subset < sums.length && next.size() <= MOST_EXPLANATIONS; subset++) {
            if (sums[subset] == rest) {
                var after = new TreeMap<>(kept);
                for (int bits = subset; bits != 0; bits &= bits - 1) {
                    after.merge(optional.get(Integer.numberOfTrailingZeros(bits)).invoked(), read.end(), Math::min);
                }
                next.add(after);
            }
        }
    }

    /** Returns the sum of each subset, at the index whose bits select it. */
    private static long[] subsetSums(List<Operation<CounterOp, Long>> adds) {
        long[] sums = new long[1 << adds.size()];
        for (int subset = 1; subset < sums.length; subset++) {
            sums[subset] =
                    sums[subset & (subset - 1)] + CounterChecker.delta(adds.get(Integer.numberOfTrailingZeros(subset)));
        }
        return sums;
    }
}
