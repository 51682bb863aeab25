package dev.detsim.net.model.tcp;

import dev.detsim.net.model.Pollable;

/** The receiving end of a {@link Flow}: the receive buffer, the window, and when to acknowledge. */
final class Receiver {
    /** The window of a new socket: half of {@code net.ipv4.tcp_rmem}'s second number. */
    static final int FIRST_WINDOW = 65_536;
    /** The largest that it grows to: half of the third number. */
    private static final int LARGEST_WINDOW = 3 << 20;
    private final Flow flow;
    private long delivered;
    private long read;
    private long advertised;
    private boolean ended;
    /** When the last bytes arrived. */
    private long heardAt = -Acks.DELAY;
    /** Whether this side answers what it gets: then acknowledgements wait for an answer. */
    private boolean answers;
    private int window = FIRST_WINDOW;
    private long measured;
    private long readThen;

    Receiver(Flow flow) {
        this.flow = flow;
        advertised = capacity();
    }

    /** Everything before position {@code end} has arrived; the last segment of it has taken {@code travel} nanoseconds. */
    void arrive(long now, long end, long travel) {
        long data = Math.min(end, flow.sender.written());
        long length = data - delivered;
        if (flow.to.turnsAway(now, length)) {
            return;
        }
        boolean news = end > position();
        if (news) {
            deliver(now, end, data);
        }
        flow.sender.travelled(travel);
        flow.to.heard(now);
        acknowledge(now, length);
        if (news) {
            flow.to.watcher.ready(Pollable.READ);
        }
    }

    private void deliver(long now, long end, long data) {
        long length = data - delivered;
        flow.network.tap().arrived(flow.from.id, now, length);
        long undecoded = flow.messages.delivered(data) ? 0 : length;
        flow.network.tap().transfers(flow.from.id, delivered, end, true);
        if (end > data && undecoded == 0) {
            flow.back.noteRoutine(() -> "receives end of stream from");
        } else if (end > data) {
            flow.back.note(
                    () -> "receives " + undecoded + (undecoded == 1 ? " byte" : " bytes") + " and end of stream from");
        } else if (undecoded > 0) {
            flow.back.noteReceived(undecoded);
        }
        flow.network.tap().transferEnds();
        flow.bytes.show(flow.network.tap(), delivered, data);
        delivered = data;
        ended |= end > data;
    }

    /**
     * Who answers what it gets puts off the acknowledgement of a single segment, in order to send it with the answer; but only
     * while answers come in time. The end of input is acknowledged so, too. That is Linux' "pingpong mode".
     */
    private void acknowledge(long now, long length) {
        answers &= !flow.acks.wasInVain(now);
        boolean single = length <= flow.there.mss() && flow.losses.isEmpty() && !flow.acks.isPutOff(now);
        flow.acks.send(now, single && (answers || ended));
        heardAt = now;
    }

    /** This side sends something, which arrives at {@code arrival}: it acknowledges all that has come. */
    void answer(long now, long arrival) {
        answers |= now - heardAt < Acks.DELAY;
        flow.acks.hurry(arrival);
    }

    int available() {
        return (int) (delivered - read);
    }

    /** Whether the end was seen: there is nothing behind what is available. */
    boolean ended() {
        return ended;
    }

    /** What the sender would send next if all it has sent had arrived. */
    long position() {
        return ended ? delivered + 1 : delivered;
    }

    /** Takes what there is, at most {@code length} bytes. */
    int read(long now, byte[] to, int offset, int length) {
        int n = Math.min(length, available());
        flow.bytes.take(to, offset, n);
        read += n;
        if (now - measured > flow.sender.roundTrip()) {
            widen(now);
        }
        if (!ended && read + capacity() - advertised >= capacity() / 2) {
            flow.acks.send(now, false);
        }
        return n;
    }

    /** The window has room for what a sender in slow start sends next when so much was read in a round trip, as in Linux. */
    private void widen(long now) {
        window = Math.clamp(4 * (read - readThen), window, LARGEST_WINDOW);
        measured = now;
        readThen = read;
    }

    /** How far the sender may go. Told with every acknowledgement, and when half of the buffer has become free, as Linux does. */
    long advertise() {
        advertised = Math.max(advertised, read + capacity());
        return advertised;
    }

    private int capacity() {
        int set = flow.to.settings.receiveBuffer();
        return set == TcpSettings.AUTOMATIC ? window : set;
    }
}
