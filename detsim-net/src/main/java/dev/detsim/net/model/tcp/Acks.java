package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.rule.Journey;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Acknowledgements and window updates on their way back to the sender. They are looked at when the sender does something, and
 * are events only while it waits for one: most connections never need an event for an acknowledgement.
 */
final class Acks extends EventQueue.Event {
    /** How long one is put off in the hope of something to send it with ({@code TCP_DELACK_MIN}). */
    static final long DELAY = 40_000_000L;
    private static final int POSITION = 0;
    private static final int LIMIT = 1;
    private static final int ARRIVAL = 2;
    private static final int LANDED = 3;
    private final Flow flow;
    private final Fifo records = new Fifo();
    private final LongConsumer release = this::released;
    private long last;
    /** When the newest sets out at the latest if it was put off, else 0. */
    private long latest;
    private boolean lost;
    private boolean held;

    Acks(Flow flow) {
        this.flow = flow;
    }

    /** The receiver says how far it has come, and how far the sender may go: now, or later if that is {@code putOff}. */
    void send(long now, boolean putOff) {
        Journey packet = flow.back.packet(now, 0);
        long travel = flow.back.travel(now, packet);
        lost = travel == Link.LOST;
        if (lost) {
            flow.sender.lost(now, now);
            return;
        }
        if (isPutOff(now)) {
            hurry(now + travel);
        }
        last = Math.max(last, now + travel);
        latest = putOff ? now + DELAY : 0;
        add(putOff ? last + DELAY : last, packet);
        watch();
    }

    private void add(long arrival, @Nullable Journey packet) {
        records.add(flow.receiver.position(), flow.receiver.advertise(), arrival, flow.wire.landed(), packet);
    }

    /** Whether one was put off and has not set out. */
    boolean isPutOff(long now) {
        return now < latest;
    }

    /** Whether the last one was put off, and nothing came to send it with. */
    boolean wasInVain(long now) {
        return latest != 0 && now >= latest;
    }

    /** Something that arrives at {@code arrival} tells all that was to be told until now. */
    void hurry(long arrival) {
        if (lost) {
            lost = false;
            add(Long.MAX_VALUE, null);
        }
        if (records.isEmpty() || records.peekNewest(ARRIVAL) <= arrival) {
            return;
        }
        long position = records.peekNewest(POSITION);
        long limit = records.peekNewest(LIMIT);
        long landed = records.peekNewest(LANDED);
        Journey packet = records.newestPacket();
        while (!records.isEmpty() && records.peekNewest(ARRIVAL) > arrival) {
            records.removeNewest();
        }
        records.add(position, limit, arrival, landed, packet);
        last = arrival;
        latest = 0;
        flow.network.queue().cancel(this);
        watch();
    }

    /** Tells the sender of all that has arrived by now. */
    void collect(long now) {
        while (!records.isEmpty() && records.peek(ARRIVAL) <= now && !isHeld(now)) {
            flow.sender.acknowledge(now, records.peek(POSITION), records.peek(LIMIT), records.peek(LANDED));
            records.remove();
        }
    }

    private boolean isHeld(long now) {
        if (records.packet() == null && !flow.network.rules().isEmpty()) {
            records.packet(flow.back.packet(now, 0));
        }
        held = held || flow.back.holds(records.packet(), records.peek(ARRIVAL), release);
        return held;
    }

    private void released(long now) {
        held = false;
        flow.sender.hear(now);
    }

    /** Makes the next one an event if the sender waits for it. */
    void watch() {
        if (!held && !pending() && !records.isEmpty() && flow.sender.expecting()) {
            flow.network.queue().put(this, records.peek(ARRIVAL));
        }
    }

    @Override
    protected void happen(long now) {
        flow.sender.hear(now);
    }
}
