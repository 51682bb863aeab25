package dev.detsim.runner.output.viewer;

import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.TraceEvent;
import dev.detsim.core.trace.TraceEvent.Reach;
import dev.detsim.core.trace.Transfer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** Pairs the events in which a node receives something with those that have sent it, by their positions in a stream. */
final class Arrivals {
    /** Maximum number of streams that wait for an arrival. No event receives a UDP datagram, so those would add up. */
    private static final int MOST_STREAMS = 1 << 16;
    /** The messages and packets that have not arrived yet, by stream. The stream that was used last comes last. */
    private final SequencedMap<Long, List<Sent>> underWay = new LinkedHashMap<>(16, 0.75f, true);

    private record Sent(int index, Transfer bytes, boolean isMessage) {
    }

    /** Takes the event with this index, and returns the indexes of its senders: first that of its message, and then those of its packets. */
    List<Integer> sendersOf(int index, TraceEvent event) {
        Transfer bytes = event.reach().transfer().orElse(null);
        if (bytes == null) {
            return List.of();
        }
        List<Sent> sent = underWay.computeIfAbsent(bytes.stream(), _ -> new ArrayList<>());
        List<Sent> senders = new ArrayList<>();
        if (bytes.isArrival()) {
            sent.stream().filter(one -> one.isMessage && one.bytes.from() == bytes.from()).findFirst()
                    .filter(_ -> event.payload() instanceof Payload.Message).ifPresent(senders::add);
            sent.reversed().stream().filter(one -> !one.isMessage && one.bytes.from() < bytes.to())
                    .forEach(senders::add);
            sent.removeAll(senders);
        } else if (event.payload() instanceof Payload.Message) {
            sent.add(new Sent(index, bytes, true));
        } else if (event.payload() instanceof Payload.Packet) {
            // Bytes are sent again only if their first packet was lost on its way.
            sent.removeIf(one -> !one.isMessage && one.bytes.from() < bytes.to() && bytes.from() < one.bytes.to());
            if (event.reach().end() != Reach.NEVER) {
                sent.add(new Sent(index, bytes, false));
            }
        }
        if (sent.isEmpty()) {
            underWay.remove(bytes.stream());
        } else if (underWay.size() > MOST_STREAMS) {
            underWay.pollFirstEntry();
        }
        return senders.stream().map(Sent::index).toList();
    }
}
