package dev.detsim.workload;

import dev.detsim.Sim;
import dev.detsim.check.BankOp;
import dev.detsim.check.History;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.QueueOp;
import dev.detsim.core.access.WorldAccess;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Counts what the clients saw of the second half of a workload, and takes the lowest count of any client. A sweep warns if that is 0 in all
 * seeds. It is no failure, because the guarantee allows it.
 */
final class Effects {
    /** The prefix by which the runner recognizes these counters. */
    private static final String PREFIX = "workload effects: ";
    /** The prefix of the number of an operation's calls that have returned. */
    private static final String RETURNS = "workload returns: ";
    /** The prefix of the number of an operation's calls that have thrown one class of exception. */
    private static final String THROWS = "workload throws: ";

    private Effects() {
    }

    static void countChanges(History<BankOp, List<Long>> history, Sim sim) {
        results(history, BankOp.Read.class, Operation::client).stream()
                .mapToLong(reads -> secondHalf(reads).stream().distinct().count() - 1).min()
                .ifPresent(count -> sim.count(PREFIX + "changed balances", count));
    }

    /** The clients of a queue compete for its messages, so they count as one. */
    static void countDeliveries(History<QueueOp, List<Long>> history, boolean isLog, Sim sim) {
        var sent = new HashSet<>(secondHalf(history.operations().stream().map(Operation::input)
                .filter(QueueOp.Send.class::isInstance).toList()));
        results(history, QueueOp.Receive.class, receive -> isLog ? receive.client() : "").stream()
                .mapToLong(batches -> batches.stream().flatMap(List::stream).map(QueueOp.Send::new)
                        .filter(sent::contains).count())
                .min().ifPresent(count -> sim.count(PREFIX + "delivered messages", count));
    }

    /** Counts how the calls of each operation have ended, because a model that throws too makes any exception legal. */
    static void countResults(History<String, Object> history, Sim sim) {
        // Reading the history in the simulation would add scheduling points. No client is running, so no thread holds its monitor.
        HistoryAccess.outside(WorldAccess.of(sim), () -> countersOf(history)).forEach(counter -> sim.count(counter, 1));
    }

    private static List<String> countersOf(History<String, Object> history) {
        var counters = new ArrayList<String>();
        for (var operation : history.operations()) {
            String name = operation.input().substring(0, operation.input().lastIndexOf('('));
            if (operation.outcome() instanceof Outcome.Returned<Object> returned) {
                counters.add(
                        returned.output() instanceof ObjectModel.Thrown thrown ? THROWS + name + " " + thrown.type()
                                : RETURNS + name);
            }
        }
        return counters;
    }

    private static <I, O> Collection<List<O>> results(History<I, O> history, Class<? extends I> kind,
            Function<Operation<I, O>, String> group) {
        var results = new TreeMap<String, List<O>>();
        for (var operation : history.operations()) {
            if (kind.isInstance(operation.input()) && !Reader.hasPerformed(operation)
                    && operation.outcome() instanceof Outcome.Returned<O> returned) {
                results.computeIfAbsent(group.apply(operation), key -> new ArrayList<>()).add(returned.output());
            }
        }
        return results.values();
    }

    private static <T> List<T> secondHalf(List<T> all) {
        return all.subList(all.size() / 2, all.size());
    }
}
