package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.rule.Journey;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The segments of one direction that are on their way, in order: none overtakes one that set out earlier. The event
 * queue has only the arrival of the first.
 */
final class Wire extends EventQueue.Event {
    private static final int END = 0;
    private static final int ARRIVAL = 1;
    private static final int SENT_AT = 2;
    private static final int BEGIN = 3;
    private final Flow flow;
    private final Fifo segments = new Fifo();
    private final LongConsumer release = this::released;
    private long last;
    private long reached;
    private long launched;
    private long landed;
    private boolean held;

    Wire(Flow flow) {
        this.flow = flow;
    }

    /** Sends the segment from position {@code begin} to before {@code end}, which may be lost. */
    void send(long now, long begin, long end) {
        launched++;
        flow.network.tap().transfers(flow.from.id, begin, end, false);
        int length = length(begin, end);
        Journey packet = flow.there.packet(now, length);
        long travel = flow.there.travel(now, length, packet, flow.messages.inSegment(begin, end));
        flow.network.tap().transferEnds();
        if (travel == Link.LOST) {
            flow.losses.add(begin, end, now);
            flow.sender.lost(now, now);
        } else {
            segments.add(end, behind(now + travel), now, begin, packet);
            schedule(now);
            flow.from.answers(now, last);
        }
    }

    /** Returns the bytes of data between two positions. FIN has a position, but is no byte. */
    private int length(long begin, long end) {
        return (int) (Math.min(end, flow.sender.written()) - begin);
    }

    /** Returns the first segment as the rules see it, even if it has set out before there were any. */
    private @Nullable Journey first(long now) {
        if (segments.packet() == null && !flow.network.rules().isEmpty()) {
            segments.packet(flow.there.packet(now, length(segments.peek(BEGIN), segments.peek(END))));
        }
        return segments.packet();
    }

    /** The moment at which what would arrive at {@code arrival} does: not before what set out earlier. */
    long behind(long arrival) {
        last = Math.max(last, arrival);
        return last;
    }

    boolean isEmpty() {
        return segments.isEmpty();
    }

    /** How many segments have set out. */
    long launched() {
        return launched;
    }

    /** How many of them are no longer under way: they have arrived, or something that set out later has. */
    long landed() {
        return landed;
    }

    /** Nothing is under way any more. */
    void clear() {
        landed = launched;
    }

    @Override
    protected void happen(long now) {
        Journey packet = first(now);
        held = flow.there.holds(packet, now, release);
        if (held) {
            return;
        }
        if (flow.there.cut(packet) || flow.to.isFull()) {
            cutOff(now);
        } else {
            arrive(now);
        }
    }

    private void released(long now) {
        if (held) {
            happen(now);
        }
    }

    private void cutOff(long now) {
        long sentAt = segments.peek(SENT_AT);
        do {
            flow.losses.add(segments.peek(BEGIN), segments.peek(END), segments.peek(SENT_AT));
            segments.remove();
        } while (!segments.isEmpty() && (flow.to.isFull() || flow.there.isBlocked(first(now))));
        schedule(now);
        flow.sender.lost(now, sentAt);
    }

    private void arrive(long now) {
        long sentAt = 0;
        while (!segments.isEmpty() && segments.peek(ARRIVAL) <= now && !flow.there.wouldStop(first(now), now)) {
            sentAt = segments.peek(SENT_AT);
            land(segments.peek(BEGIN), segments.peek(END), sentAt);
            segments.remove();
        }
        schedule(now);
        flow.receiver.arrive(now, flow.losses.complete(reached), now - sentAt);
    }

    private void land(long begin, long end, long sentAt) {
        landed++;
        reached = Math.max(reached, end);
        if (!flow.losses.isEmpty()) {
            landed += flow.losses.arrived(begin, end, sentAt, landed);
        }
    }

    private void schedule(long now) {
        if (!held && !pending() && !segments.isEmpty()) {
            flow.network.queue().put(this, Math.max(now, segments.peek(ARRIVAL)));
        }
    }
}
