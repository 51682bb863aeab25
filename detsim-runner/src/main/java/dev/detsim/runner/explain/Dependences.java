package dev.detsim.runner.explain;

import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The direct causes of each event in a history, which are earlier events. Events are identified by their index.
 *
 * <table>
 * <caption>Dependences</caption>
 * <tr><th>Event<th>Depends on
 * <tr><td>any event<td>the previous event of its thread, and the wakeup between the two
 * <tr><td>a wakeup without a thread<td>the packet that arrives then
 * <tr><td>an access<td>the last write to its variable, the read by which its thread got the object, and the write that stored an object that it returns
 * <tr><td>a write<td>also the last read of its variable by another thread
 * <tr><td>a received message<td>its sending
 * <tr><td>a disk call, statement or process change<td>the previous one on its node, and for a statement its last execution
 * <tr><td>a fault<td>the last event of any thread, which is the work that it interrupts
 * <tr><td>a failed call, a lost packet or the end of a fault<td>the last fault
 * </table>
 */
final class Dependences {
    private final List<TraceEvent> events;
    private final List<List<Edge>> causes = new ArrayList<>();
    /** The latest event for each key. Keys are lists, which begin with the name of a rule. */
    private final Map<List<Object>, Integer> latest = new HashMap<>();
    /** The writes that stored an object and were not yet matched with a read of it, by variable and object. */
    private final Map<List<Object>, Deque<Integer>> stored = new HashMap<>();

    /**
     * A dependence on another event.
     *
     * @param isProgramOrder whether the two events merely follow each other, in one thread or on one variable
     */
    record Edge(int event, boolean isProgramOrder) {
    }

    Dependences(List<TraceEvent> events) {
        this.events = events;
        for (int index = 0; index < events.size(); index++) {
            causes.add(new ArrayList<>());
            add(index, events.get(index));
        }
    }

    List<Edge> causesOf(int event) {
        return causes.get(event);
    }

    /** Returns the last write by another thread to the variable of an access. */
    Optional<Integer> lastForeignWrite(int access) {
        return !(events.get(access).payload() instanceof Payload.Access own) ? Optional.empty()
                : IntStream.iterate(access - 1, i -> i >= 0, i -> i - 1)
                        .filter(i -> events.get(i).payload() instanceof Payload.Access other && other.isWrite()
                                && other.variable().equals(own.variable())
                                && !events.get(i).place().equals(events.get(access).place()))
                        .boxed().findFirst();
    }

    private void add(int index, TraceEvent event) {
        if (!event.thread().isEmpty()) {
            Optional.ofNullable(latest.put(List.of("thread", event.place()), index))
                    .ifPresent(previous -> causes.get(index).add(new Edge(previous, true)));
            link(index, latest.remove(List.of("wakeup", event.place())));
        }
        switch (event.payload()) {
            case Payload.Access access -> addAccess(index, access);
            case Payload.Wakeup wakeup -> addWakeup(index, event, wakeup);
            case Payload.Packet _ -> addPacket(index, event);
            case Payload.Message message -> addMessage(index, event, message);
            default -> addOther(index, event);
        }
        if (!event.thread().isEmpty() && !event.isDisturbance()) {
            latest.put(List.of("work"), index);
        }
    }

    private void addAccess(int index, Payload.Access access) {
        // A write that does not use the old value only follows the previous one.
        boolean isBlind =
                access.isWrite() && access.call().map(call -> call.method().equals("add")).orElse(true);
        Optional.ofNullable(latest.get(List.of("write", access.variable())))
                .ifPresent(write -> causes.get(index).add(new Edge(write, isBlind)));
        var read = latest.get(List.of("read", access.variable()));
        if (access.isWrite() && read != null && !events.get(read).place().equals(events.get(index).place())) {
            link(index, read);
        }
        latest.put(List.of(access.isWrite() ? "write" : "read", access.variable()), index);
        String place = events.get(index).place();
        link(index, latest.get(List.of("got", place, access.variable().replaceFirst("(?<=#\\d{1,9})\\D.*", ""))));
        for (String object : access.objects()) {
            var writes = stored.computeIfAbsent(List.of(access.variable(), object), _ -> new ArrayDeque<>());
            if (access.action().endsWith("returns " + object)
                    || (!access.isWrite() && access.action().endsWith(object))) {
                link(index, access.isWrite() ? writes.pollFirst() : writes.peekLast());
                latest.put(List.of("got", place, object), index);
            } else {
                writes.addLast(index);
            }
        }
    }

    private void addWakeup(int index, TraceEvent event, Payload.Wakeup wakeup) {
        if (event.thread().isEmpty()) {
            link(index, latest.get(List.of("arrival", event.node(), event.nanos())));
            link(index, latest.get(List.of("at", event.node(), event.nanos())));
        }
        latest.put(List.of("wakeup", wakeup.woken()), index);
    }

    /** The kernel sends a packet for an earlier write, or again after a loss. */
    private void addPacket(int index, TraceEvent event) {
        var previous = latest.put(List.of("link", event.node(), event.reach().peer()), index);
        if (event.thread().isEmpty()) {
            link(index, previous);
        }
        latest.put(List.of("arrival", event.reach().peer(), event.reach().end()), index);
    }

    private void addMessage(int index, TraceEvent event, Payload.Message message) {
        if (message.isSent()) {
            latest.put(List.of("message", event.node(), message.peer(), message.summary()), index);
        } else {
            link(index, latest.get(List.of("message", message.peer(), event.node(), message.summary())));
            latest.put(List.of("at", event.node(), event.nanos()), index);
        }
    }

    private void addOther(int index, TraceEvent event) {
        boolean changesNode =
                event.payload() instanceof Payload.ProcessChange || event.payload() instanceof Payload.DataLoss;
        if (changesNode || event.kind() == Kind.DISK || event.kind() == Kind.INTEGRATION) {
            link(index, latest.put(List.of("state", event.node()), index));
        }
        if (event.payload() instanceof Payload.Custom statement) {
            link(index, latest.put(List.of("statement", event.node(), statement.text().split(" -> ", 2)[0]), index));
        }
        if (event.isFailedCall() || event.payload() instanceof Payload.PacketLoss
                || (event.payload() instanceof Payload.FaultChange change && !change.begins())) {
            link(index, latest.get(List.of("fault")));
        }
        if (event.isDisturbance() && event.kind() != Kind.HOLD_UP) {
            link(index, latest.get(List.of("work")));
            latest.put(List.of("fault"), index);
        }
        if (event.thread().isEmpty()) {
            latest.put(List.of("at", event.node(), event.nanos()), index);
        }
    }

    private void link(int effect, @Nullable Integer cause) {
        if (cause != null && cause != effect) {
            causes.get(effect).add(new Edge(cause, false));
        }
    }
}
