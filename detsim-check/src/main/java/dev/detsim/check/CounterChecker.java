package dev.detsim.check;

import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Checks a counter. A read must include each add that was acknowledged, or included in another read, before the read began. It may include any
 * other add that began before the read returned. A value outside these bounds is {@code too low} or {@code too high}. A value between them is an
 * {@code impossible value} if no such set of adds has it as its sum.
 *
 * <p>The search for impossible values skips a read while more than ten adds are under way or have an unknown outcome. The time is therefore
 * nearly linear in the size of the history.
 */
public final class CounterChecker {
    /** Maximum number of earlier operations that an explanation shows. */
    static final int SHOWN = 4;
    static final Comparator<Operation<CounterOp, Long>> BY_END =
            Comparator.<Operation<CounterOp, Long>>comparingInt(Operation::end).thenComparingInt(Operation::invoked);

    private CounterChecker() {
    }

    /** The sums of all positive and all negative adds up to each event of a history. */
    private static final class Sums {
        final long[] positive;
        final long[] negative;

        Sums(List<Operation<CounterOp, Long>> adds, int events, ToIntFunction<Operation<CounterOp, Long>> event) {
            positive = new long[events];
            negative = new long[events];
            for (var add : adds) {
                long delta = delta(add);
                if (event.applyAsInt(add) != Operation.NEVER) {
                    (delta > 0 ? positive : negative)[event.applyAsInt(add)] = delta;
                }
            }
            for (int i = 1; i < events; i++) {
                positive[i] += positive[i - 1];
                negative[i] += negative[i - 1];
            }
        }
    }

    /**
     * Checks a history. An explanation has the wrong read, and the last adds that began before its return.
     *
     * @param history the adds and reads of a counter that starts at 0
     * @return at most one anomaly of each kind
     */
    public static List<Anomaly> check(History<CounterOp, Long> history) {
        return Unobserved.call(() -> find(history));
    }

    private static List<Anomaly> find(History<CounterOp, Long> history) {
        var anomalies = new Anomalies(history, CounterOp.Read.class::isInstance);
        var operations = history.operations();
        var adds = operations.stream().filter(each -> each.input() instanceof CounterOp.Add).toList();
        checkBounds(operations, adds, anomalies);
        if (anomalies.all().isEmpty() && adds.stream().allMatch(add -> delta(add) >= 0)) {
            CounterFloor.check(operations, anomalies);
        }
        if (anomalies.all().isEmpty()) {
            checkSums(operations, new CounterSearch(adds), anomalies);
        }
        return anomalies.all();
    }

    static long delta(Operation<CounterOp, Long> add) {
        return ((CounterOp.Add) add.input()).delta();
    }

    private static void checkSums(List<Operation<CounterOp, Long>> operations, CounterSearch search,
            Anomalies anomalies) {
        for (var read : operations) {
            if (read.input() instanceof CounterOp.Read && !read.isOpen() && !search.accepts(read)) {
                anomalies.add("impossible value", read.withLast(SHOWN + 1, operations.stream()),
                        () -> "the counter is " + read.output()
                                + ", but no set of adds has that sum and agrees with the earlier reads");
                return;
            }
        }
    }

    private static void checkBounds(List<Operation<CounterOp, Long>> operations, List<Operation<CounterOp, Long>> adds,
            Anomalies anomalies) {
        int events =
                1 + operations.stream().mapToInt(each -> each.isOpen() ? each.invoked() : each.end()).max().orElse(0);
        var begun = new Sums(adds, events, Operation::invoked);
        var acknowledged = new Sums(adds, events, Operation::end);
        for (var read : operations) {
            if (read.input() instanceof CounterOp.Read && !read.isOpen()) {
                long least = acknowledged.positive[read.invoked()] + begun.negative[read.end()];
                long most = acknowledged.negative[read.invoked()] + begun.positive[read.end()];
                String kind = read.output() < least ? "too low" : "too high";
                if ((read.output() < least || read.output() > most) && anomalies.lacks(kind)) {
                    anomalies.add(kind, read.withLast(SHOWN, adds.stream()),
                            () -> "the counter is " + read.output() + ", but the adds so far allow " + least + " to "
                                    + most);
                }
            }
        }
    }
}
