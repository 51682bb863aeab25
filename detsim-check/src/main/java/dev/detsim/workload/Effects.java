package dev.detsim.workload;

import dev.detsim.check.Anomaly;
import dev.detsim.check.BankOp;
import dev.detsim.check.Operation;
import dev.detsim.check.Outcome;
import dev.detsim.check.QueueOp;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds a bank or an at-most-once queue that does nothing, which their guarantees allow. Each method takes the names of the clients and their
 * operations after the faults, and returns an anomaly if the writes have had no visible effect.
 */
final class Effects {
    private static final String IF_SLOW = " If the system needs longer, raise Workload.recovery";

    private Effects() {
    }

    /** Each client must read two different states of the accounts. */
    static Optional<Anomaly> unchangedBalances(List<String> clients, List<Operation<BankOp, List<Long>>> operations) {
        var states = new HashMap<String, Set<List<Long>>>();
        for (var operation : operations) {
            if (operation.input() instanceof BankOp.Read) {
                outputOf(operation).ifPresent(setOf(states, operation.client())::add);
            }
        }
        var idle = clients.stream().filter(client -> setOf(states, client).size() < 2).toList();
        return idle.stream().findFirst().map(first -> anomaly(
                "after the faults, no transfer changed the balances that " + idle + " read",
                "expected transfer to move money, and balances to show it. Check that the accounts exist and that the client commits.",
                last(operations, each -> each.input() instanceof BankOp.Transfer),
                last(operations, each -> each.input() instanceof BankOp.Read && each.client().equals(first))));
    }

    /** A message of each client must reach some client. */
    static Optional<Anomaly> silentQueue(List<String> clients, List<Operation<QueueOp, List<Long>>> operations) {
        var heard = new HashSet<String>();
        var byReceiver = sendersByReceiver(operations);
        clients.forEach(receiver -> heard.addAll(setOf(byReceiver, receiver)));
        return undelivered(clients.stream().filter(sender -> !heard.contains(sender)).toList(), clients, operations);
    }

    /** A message of each client must reach each other client. A client that is alone must receive its own. */
    static Optional<Anomaly> silentLog(List<String> clients, List<Operation<QueueOp, List<Long>>> operations) {
        var byReceiver = sendersByReceiver(operations);
        for (String receiver : clients) {
            var heard = setOf(byReceiver, receiver);
            var unheard = clients.stream()
                    .filter(sender -> !heard.contains(sender) && (clients.size() == 1 || !sender.equals(receiver)))
                    .toList();
            if (!unheard.isEmpty()) {
                return undelivered(unheard, List.of(receiver), operations);
            }
        }
        return Optional.empty();
    }

    private static Map<String, Set<String>> sendersByReceiver(List<Operation<QueueOp, List<Long>>> operations) {
        var senders = new HashMap<Long, String>();
        var byReceiver = new HashMap<String, Set<String>>();
        for (var operation : operations) {
            if (operation.input() instanceof QueueOp.Send send) {
                senders.put(send.message(), operation.client());
            }
            for (long message : outputOf(operation).orElse(List.of())) {
                Optional.ofNullable(senders.get(message)).ifPresent(setOf(byReceiver, operation.client())::add);
            }
        }
        return byReceiver;
    }

    private static Optional<Anomaly> undelivered(List<String> senders, List<String> receivers,
            List<Operation<QueueOp, List<Long>>> operations) {
        return senders.stream().findFirst().map(first -> anomaly(
                "after the faults, no message from " + senders + " reached " + receivers,
                "expected at-most-once delivery to lose only some messages. Check that send and poll use the same queue, and that poll calls its handler.",
                last(operations, each -> each.input() instanceof QueueOp.Send && each.client().equals(first)),
                last(operations,
                        each -> each.input() instanceof QueueOp.Receive && each.client().equals(receivers.get(0)))));
    }

    private static <I> Anomaly anomaly(String problem, String advice, Optional<Operation<I, List<Long>>> write,
            Optional<Operation<I, List<Long>>> read) {
        var shown = Stream.concat(write.stream(), read.stream()).toList();
        return new Anomaly(Evidence.NOTHING_CHECKED, shown.stream().map(Operation::invoked).toList(),
                Evidence.NOTHING_CHECKED + ": " + problem + "\n  " + advice + IF_SLOW
                        + shown.stream().map(each -> "\n  " + each).collect(Collectors.joining()));
    }

    private static <T> Optional<T> last(List<T> all, Predicate<T> isWanted) {
        return all.stream().filter(isWanted).reduce((earlier, later) -> later);
    }

    private static <T> Set<T> setOf(Map<String, Set<T>> sets, String client) {
        return sets.computeIfAbsent(client, absent -> new HashSet<>());
    }

    private static Optional<List<Long>> outputOf(Operation<?, List<Long>> operation) {
        return operation.outcome() instanceof Outcome.Returned<List<Long>> returned ? Optional.of(returned.output())
                : Optional.empty();
    }
}
