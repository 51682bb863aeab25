package dev.detsim.check;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Checks a queue or log to which clients send unique numbers. A queue delivers each message to one receiver, and a log to all of them. It
 * finds these anomalies, as far as the named guarantees forbid them:
 *
 * <ul>
 * <li>{@code lost}: an acknowledged message is never received. In a log, neither may a receiver miss what another one has received
 * <li>{@code duplicate}: a message is received twice; in a log, by the same client
 * <li>{@code reordered}: a client receives two messages in the wrong order
 * <li>{@code unexpected}: a received message was never sent, or its send failed
 * </ul>
 *
 * <p>Receive until nothing is left at the end of the history. A receive without an answer has delivered nothing. The time is linear in the size
 * of the history, except that {@link Ordering#TOTAL} compares each pair of a log's receivers.
 */
public final class QueueChecker {
    /** Maximum number of messages that an explanation shows. */
    private static final int SHOWN = 6;

    private final Anomalies anomalies;
    private final Writes<QueueOp> sends;
    private final Delivery delivery;
    private final Ordering ordering;
    /** The successful receives, in the order of their returns. */
    private final List<Operation<QueueOp, List<Long>>> receives;

    /** The first delivery of a message to a group of receivers. */
    private record Received(long message, Operation<QueueOp, List<Long>> send, Operation<QueueOp, List<Long>> receive) {
    }

    private QueueChecker(History<QueueOp, List<Long>> history, Delivery delivery, Ordering ordering) {
        this.delivery = Objects.requireNonNull(delivery, "the delivery guarantee is [null]: expected a Delivery");
        this.ordering = Objects.requireNonNull(ordering, "the order is [null]: expected an Ordering, such as NONE");
        anomalies = new Anomalies(history, QueueOp.Receive.class::isInstance);
        sends = new Writes<>(history,
                input -> input instanceof QueueOp.Send send ? OptionalLong.of(send.message()) : OptionalLong.empty());
        receives = sends.reads().stream().sorted(Comparator.comparingInt(Operation::end)).toList();
    }

    /**
     * Checks a queue, whose receivers compete for the messages.
     *
     * @param history the sends and receives
     * @param delivery how often the queue promises to deliver a message
     * @param ordering the order that it promises
     * @return at most one anomaly of each kind
     * @throws IllegalArgumentException if a number is sent twice
     */
    public static List<Anomaly> checkQueue(History<QueueOp, List<Long>> history, Delivery delivery, Ordering ordering) {
        return Unobserved.call(() -> new QueueChecker(history, delivery, ordering).check(receive -> ""));
    }

    /**
     * Checks a log, which each client that receives at all reads from its beginning.
     *
     * @param history the sends and receives
     * @param delivery how often the log promises to deliver a message to each receiver
     * @param ordering the order that it promises
     * @return at most one anomaly of each kind
     * @throws IllegalArgumentException if a number is sent twice
     */
    public static List<Anomaly> checkLog(History<QueueOp, List<Long>> history, Delivery delivery, Ordering ordering) {
        return Unobserved.call(() -> new QueueChecker(history, delivery, ordering).check(Operation::client));
    }

    /** Checks each group of receivers that must get all messages. */
    private List<Anomaly> check(Function<Operation<QueueOp, List<Long>>, String> group) {
        var groups = List.copyOf(
                receives.stream().collect(Collectors.groupingBy(group, LinkedHashMap::new, Collectors.toList()))
                        .values());
        var received = groups.stream().map(this::firstDeliveries).toList();
        if (ordering != Ordering.NONE) {
            received.forEach(messages -> checkSendOrder(messages.values()));
        }
        for (int i = 0; i < received.size() && ordering == Ordering.TOTAL; i++) {
            for (int j = 0; j < i; j++) {
                checkSameOrder(received.get(j), received.get(i));
            }
        }
        if (delivery != Delivery.AT_MOST_ONCE) {
            checkLosses(groups, received);
        } else if (ordering == Ordering.TOTAL && received.size() > 1) {
            checkOneOrder(received);
        }
        return anomalies.all();
    }

    private Map<Long, Received> firstDeliveries(List<Operation<QueueOp, List<Long>>> ofGroup) {
        var first = new LinkedHashMap<Long, Received>();
        for (var receive : ofGroup) {
            for (Long message : receive.output()) {
                var send = sends.origin(message, receive, anomalies);
                var earlier = send == null ? null : first.putIfAbsent(message, new Received(message, send, receive));
                if (earlier != null && delivery != Delivery.AT_LEAST_ONCE) {
                    anomalies.add("duplicate", List.of(earlier.send, earlier.receive, receive),
                            () -> "message " + message + " was received twice");
                }
            }
        }
        return first;
    }

    private void checkSendOrder(Collection<Received> messages) {
        var lastSent = new HashMap<List<String>, Received>();
        for (var next : messages) {
            var stream = List.of(next.receive.client(), ordering == Ordering.TOTAL ? "" : next.send.client());
            var latest = lastSent.merge(stream, next,
                    (old, other) -> old.send.invoked() > other.send.invoked() ? old : other);
            if (next.send.end() < latest.send.invoked()) {
                anomalies.add("reordered", List.of(next.send, latest.send, latest.receive, next.receive),
                        () -> "message " + next.message + " was sent before " + latest.message
                                + ", but received after it");
            }
        }
    }

    private void checkSameOrder(Map<Long, Received> one, Map<Long, Received> other) {
        var ours = one.values().stream().filter(each -> other.containsKey(each.message)).toList();
        var theirs = other.values().stream().filter(each -> one.containsKey(each.message)).toList();
        IntStream.range(0, ours.size()).filter(i -> ours.get(i).message != theirs.get(i).message).findFirst()
                .ifPresent(i -> {
                    var messages = List.of(ours.get(i).message, theirs.get(i).message);
                    anomalies.add("reordered", Stream.of(one, other).flatMap(each -> messages.stream().map(each::get))
                            .map(Received::receive).toList(),
                            () -> "two clients received the messages " + messages + " in opposite orders");
                });
    }

    private void checkOneOrder(List<Map<Long, Received>> received) {
        var messages = LogOrder.conflicting(sends.possible(), received.stream().map(Map::keySet).toList());
        if (!messages.isEmpty()) {
            var shown = messages.stream().limit(SHOWN).toList();
            anomalies.add("reordered",
                    received.stream().flatMap(each -> shown.stream().map(each::get)).filter(Objects::nonNull)
                            .flatMap(each -> Stream.of(each.send, each.receive)).toList(),
                    () -> "no order of the messages " + shown + (messages.size() > SHOWN ? " and others" : "")
                            + " agrees with their sends and with all clients");
        }
    }

    private void checkLosses(List<List<Operation<QueueOp, List<Long>>>> groups, List<Map<Long, Received>> received) {
        // For each message that must arrive, the operation that shows it.
        var witnesses = new ArrayList<Map.Entry<Long, Operation<QueueOp, List<Long>>>>();
        sends.possible().forEach((message, send) -> (send.isOpen()
                ? received.stream().map(messages -> messages.get(message)).filter(Objects::nonNull).findFirst()
                        .map(Received::receive)
                : Optional.of(send)).ifPresent(witness -> witnesses.add(Map.entry(message, witness))));
        if (groups.isEmpty()) {
            checkLosses(witnesses, Set.of(), List.of());
        }
        for (int i = 0; i < groups.size(); i++) {
            checkLosses(witnesses, received.get(i).keySet(), groups.get(i));
        }
    }

    private void checkLosses(List<Map.Entry<Long, Operation<QueueOp, List<Long>>>> witnesses, Set<Long> received,
            List<Operation<QueueOp, List<Long>>> ofGroup) {
        var lost = witnesses.stream().filter(known -> !received.contains(known.getKey())).toList();
        if (!lost.isEmpty()) {
            var lastReceive = ofGroup.stream().skip(Math.max(0, ofGroup.size() - 1));
            anomalies.add(Anomaly.LOST, Stream.concat(Stream.of(lost.get(0).getValue()), lastReceive).toList(),
                    () -> "message " + lost.get(0).getKey() + " had not arrived by the last receive (missing messages: "
                            + lost.size() + " of " + witnesses.size() + ")");
        }
    }
}
