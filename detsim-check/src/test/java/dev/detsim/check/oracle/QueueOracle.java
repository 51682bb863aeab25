package dev.detsim.check.oracle;

import dev.detsim.check.Delivery;
import dev.detsim.check.Ordering;
import dev.detsim.check.QueueChecker;
import dev.detsim.check.QueueOp;
import dev.detsim.check.oracle.Op.Ending;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Histories of a queue or log. One is valid if some set of accepted sends, in some order, explains what each client has received. */
record QueueOracle(boolean isLog, Delivery delivery, Ordering ordering) {

    Comparison compare(Random random) {
        var script = generate(random);
        var ops = script.finish();
        var sends = ops.stream().filter(op -> op.input() instanceof QueueOp.Send && !op.isFailed()).toList();
        var receives = ops.stream().filter(op -> op.input() instanceof QueueOp.Receive && op.isOk())
                .sorted(Comparator.comparingInt(Op::end)).toList();
        var groups = isLog ? receives.stream().collect(Collectors.groupingBy(Op::client)).values() : List.of(receives);
        boolean isValid =
                Orders.subsets(sends).filter(accepted -> sends.stream().filter(Op::isOk).allMatch(accepted::contains))
                        .anyMatch(accepted -> groups.stream().allMatch(group -> delivers(accepted, group))
                                && isOrdered(accepted, receives));
        return new Comparison(ops, isValid, isLog ? QueueChecker.checkLog(script.history, delivery, ordering)
                : QueueChecker.checkQueue(script.history, delivery, ordering));
    }

    private boolean delivers(List<Op<QueueOp, List<Long>>> accepted, List<Op<QueueOp, List<Long>>> receives) {
        var received = messages(receives.stream());
        return receives.stream()
                .allMatch(receive -> messages(accepted.stream().filter(send -> !receive.precedes(send)))
                        .containsAll(receive.output()))
                && (delivery == Delivery.AT_LEAST_ONCE || Orders.isDistinct(received))
                && (delivery == Delivery.AT_MOST_ONCE || received.containsAll(messages(accepted.stream())));
    }

    private boolean isOrdered(List<Op<QueueOp, List<Long>>> accepted, List<Op<QueueOp, List<Long>>> receives) {
        var firstDeliveries = new TreeMap<String, List<Long>>();
        var delivered = new HashSet<String>();
        receives.forEach(receive -> receive.output().stream()
                .filter(message -> delivered.add((isLog ? receive.client() : "") + message))
                .forEach(firstDeliveries.computeIfAbsent(receive.client(), _ -> new ArrayList<>())::add));
        return isLog && ordering == Ordering.TOTAL ? haveOneOrder(accepted, firstDeliveries.values())
                : firstDeliveries.values().stream().allMatch(view -> haveOneOrder(accepted, List.of(view)));
    }

    private boolean haveOneOrder(List<Op<QueueOp, List<Long>>> accepted, Collection<List<Long>> views) {
        var required = accepted.stream()
                .map(send -> new Op<>(send.client(), send.input(), send.output(), Ending.OK, send.start(), send.end()))
                .toList();
        return Orders.exists(required, this::mustPrecede, List.<Long>of(), (order, send) -> {
            var message = send.output().getFirst();
            return Orders.onlyIf(
                    views.stream()
                            .allMatch(view -> order.containsAll(view.subList(0, Math.max(0, view.indexOf(message))))),
                    Orders.plus(order, message));
        });
    }

    private boolean mustPrecede(Op<QueueOp, List<Long>> first, Op<QueueOp, List<Long>> second) {
        return first.precedes(second) && switch (ordering) {
            case NONE -> false;
            case PER_SENDER -> first.client().equals(second.client());
            case TOTAL -> true;
        };
    }

    private static List<Long> messages(Stream<Op<QueueOp, List<Long>>> ops) {
        return ops.flatMap(op -> op.output().stream()).toList();
    }

    /** The output of a send is its message. In the end, each client receives what is left. */
    private Script<QueueOp, List<Long>> generate(Random random) {
        var script = new Script<QueueOp, List<Long>>(random);
        var backlogs = new TreeMap<String, List<Long>>();
        boolean isLossy = random.nextInt(3) == 0;
        Function<String, List<Long>> backlog = client -> backlogs.computeIfAbsent(client, _ -> new ArrayList<>());
        for (long message = random.nextInt(2, 7); message > 0; message--) {
            String receiver = script.anyClient();
            if (random.nextInt(4) == 0) {
                var ending = script.anyEnding();
                script.add(receiver, new QueueOp.Receive(), script.damaged(backlog.apply(receiver), 6), ending);
                backlog.apply(receiver).removeIf(_ -> script.takesEffect(ending));
            } else if (script.add(new QueueOp.Send(message), List.of(message))) {
                for (String client : isLog ? Script.CLIENTS : List.of(random.nextBoolean() ? "a" : receiver)) {
                    var waiting = backlog.apply(client);
                    if (!isLossy || random.nextBoolean()) {
                        waiting.add(isLossy ? random.nextInt(waiting.size() + 1) : waiting.size(), message);
                    }
                }
            }
        }
        script.finish();
        Script.CLIENTS.forEach(client -> script.add(client, new QueueOp.Receive(),
                script.damaged(backlog.apply(client), 6), Ending.OK));
        return script;
    }
}
