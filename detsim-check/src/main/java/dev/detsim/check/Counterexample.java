package dev.detsim.check;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Finds a few operations that show why a history is not linearizable. It removes reads, and gives other operations an unknown outcome. Both
 * only allow more orders, so a violation that remains is one of the whole history.
 */
final class Counterexample<S, I, O> {
    private static final int MOST_SEARCHES = 100;
    /** Maximum number of steps of each search. If a search gives up, its operations keep their outcomes. */
    private static final long BUDGET = 200_000;
    /** The reduction ends after so many searches have given up. */
    private static final int MOST_UNDECIDED = 5;
    private static final int OPERATIONS_SHOWN = 10;
    private static final int RESULTS_SHOWN = 4;

    private final Model<S, I, O> model;
    private final Verdict.Violation<S, I, O> violation;
    private final Operation<I, O> culprit;
    /** The operations of the culprit's partition that began before it returned. */
    private final List<Operation<I, O>> earlier;

    Counterexample(Model<S, I, O> model, Verdict.Violation<S, I, O> violation, List<Operation<I, O>> history) {
        this.model = model;
        this.violation = violation;
        culprit = violation.culprit();
        earlier = history.stream().filter(each -> each.invoked() < culprit.end()
                && model.partition(each.input()).equals(violation.prefix().partition())).toList();
    }

    void reportTo(Anomalies anomalies) {
        var needed = needed();
        var results = violation.states().stream().flatMap(state -> model.expected(state, culprit.input()).stream())
                .map(Object::toString).distinct().toList();
        anomalies.add("not linearizable", culprit.withLast(OPERATIONS_SHOWN - 1, needed.stream()),
                () -> "no sequential order explains these results"
                        + (needed.size() >= OPERATIONS_SHOWN ? "\n  (only the last " + OPERATIONS_SHOWN + " of "
                                + (needed.size() + 1) + " are shown)" : "")
                        + "\n  " + culprit.input() + " of " + culprit.client() + " returned " + culprit.output()
                        + (results.isEmpty() || results.size() > RESULTS_SHOWN ? ", which the model does not allow"
                                : ", but the model allows only " + String.join(" or ", results)));
    }

    /** Relaxes ever smaller ranges of the completed operations, as in delta debugging. */
    private List<Operation<I, O>> needed() {
        var needed = earlier.stream().filter(each -> each.end() < culprit.end()).toList();
        if (!Unobserved.isReported()) {
            return needed;
        }
        int searches = 0;
        int undecided = 0;
        for (int length = Integer.highestOneBit(2 * needed.size()); length > 0; length /= 2) {
            int from = 0;
            while (from < needed.size() && undecided < MOST_UNDECIDED && searches++ < MOST_SEARCHES) {
                var fewer = new ArrayList<>(needed);
                fewer.subList(from, Math.min(from + length, fewer.size())).clear();
                var verdict = checkWithOnly(fewer);
                undecided += verdict instanceof Verdict.Unknown ? 1 : 0;
                if (verdict instanceof Verdict.Violation) {
                    needed = fewer;
                } else {
                    from += length;
                }
            }
        }
        return needed;
    }

    private Verdict<S, I, O> checkWithOnly(List<Operation<I, O>> completed) {
        var kept = new BitSet();
        kept.set(culprit.invoked());
        completed.forEach(each -> kept.set(each.invoked()));
        var relaxed = new ArrayList<Operation<I, O>>();
        for (var each : earlier) {
            if (kept.get(each.invoked())) {
                relaxed.add(each);
            } else if (!each.isRead(model)) {
                relaxed.add(new Operation<>(each.client(), each.input(), new Outcome.Open<>(), each.invoked(),
                        each.since()));
            }
        }
        return Linearizability.check(relaxed, model, BUDGET);
    }
}
