package dev.detsim.net.model.tcp;

import dev.detsim.net.call.CallProxy;
import dev.detsim.net.model.Pollable;

/** The sending end of a {@link Flow}: the send buffer, the windows, and what goes into the next segment. */
final class Sender {
    private final Flow flow;
    private final Retransmission timer;
    private final Congestion congestion = new Congestion();
    private long written;
    private long sent;
    private long acknowledged;
    private long limit;
    /** Where the last segment ended that was not full. */
    private long small;
    /** Of how many segments it has heard that they are no longer under way. */
    private long heard;
    /** Whether the process has ended its output, and whether the stream has FIN. A proxy can delay the second. */
    private boolean isFinished;
    private boolean fin;
    private boolean stopped;
    private boolean roomWanted;
    private boolean drainWanted;

    Sender(Flow flow, long travel) {
        this.flow = flow;
        timer = new Retransmission(flow, this, travel);
        limit = flow.receiver.advertise();
    }

    /** Buffers what there is room for, and sends. If that is not all, {@link Pollable#WRITE} will tell of room. */
    int write(long now, byte[] from, int offset, int length) {
        flow.acks.collect(now);
        int n = Math.clamp(room(), 0, length);
        flow.there.noteSent(from, offset, n);
        roomWanted |= n < length;
        CallProxy proxy = n == 0 ? null : ProxyOutlet.proxyFor(flow, from, offset, n);
        if (proxy == null) {
            append(now, from, offset, n);
        } else {
            proxy.write(flow.side, from, offset, n);
        }
        return n;
    }

    /** Adds bytes to the stream, and sends. */
    void append(long now, byte[] from, int offset, int length) {
        flow.bytes.put(from, offset, length);
        flow.messages.written(written, from, offset, length);
        written += length;
        push(now);
    }

    /** Sends FIN behind what was written, including what a proxy holds. */
    void finish(long now) {
        if (!isFinished) {
            isFinished = true;
            if (flow.proxy == null) {
                appendFin(now);
            } else {
                flow.proxy.finish(flow.side);
            }
        }
    }

    /** Adds FIN to the stream, and sends. */
    void appendFin(long now) {
        fin = true;
        push(now);
    }

    /** Sends nothing any more. */
    void stop() {
        stopped = true;
        flow.network.queue().cancel(timer);
        flow.network.queue().cancel(flow.acks);
    }

    /** Sends all that may be sent now: first what was lost. */
    void push(long now) {
        while (mayGo() && congestion.admits(underWay()) && (repair(now) || sendNext(now))) {
            // One segment after the other.
        }
        flow.acks.watch();
    }

    /** Acknowledgements have arrived. */
    void hear(long now) {
        flow.acks.collect(now);
        push(now);
        boolean room = roomWanted && writable(now);
        boolean drained = drainWanted && drained(now);
        if (room || drained) {
            flow.from.watcher.ready(Pollable.WRITE);
        }
    }

    /**
     * The receiver has everything before {@code position} and has room up to {@code newLimit}; {@code landed} segments are no longer
     * under way.
     */
    void acknowledge(long now, long position, long newLimit, long landed) {
        if (landed > heard) {
            congestion.landed(landed - heard, underWay());
            heard = landed;
        }
        boolean progress = position > acknowledged || newLimit > limit;
        acknowledged = Math.max(acknowledged, position);
        limit = Math.max(limit, newLimit);
        if (progress) {
            timer.progress(now);
        }
    }

    /** A segment that set out at {@code sentAt} was lost, or an acknowledgement: unless a later one arrives, the sender asks again. */
    void lost(long now, long sentAt) {
        if (!stopped) {
            timer.lost(now, sentAt);
        }
    }

    /** The timer has run out: sends again what was lost. False if it has nothing to send. */
    boolean repeat(long now, boolean timedOut) {
        long before = flow.wire.launched();
        if (timedOut && !flow.losses.isEmpty()) {
            congestion.timedOut();
        }
        flow.losses.reveal();
        flow.wire.clear();
        heard = before;
        push(now);
        return flow.wire.launched() > before;
    }

    /** Whether an acknowledgement would change something. */
    boolean expecting() {
        return !stopped && (roomWanted || drainWanted || mayGo());
    }

    /** Whether nothing is on its way and nothing is held back by the window. */
    boolean settled() {
        return acknowledged == sent && (sent == end() || limit > sent);
    }

    /** Whether there is room for a third of the buffer, which is what Linux calls writable; if not, it will be told of. */
    boolean writable(long now) {
        flow.acks.collect(now);
        roomWanted = room() < capacity() / 3;
        flow.acks.watch();
        return !roomWanted;
    }

    /** Whether all is acknowledged, FIN included; if not, it will be told of. */
    boolean drained(long now) {
        flow.acks.collect(now);
        drainWanted = acknowledged < end();
        flow.acks.watch();
        return !drainWanted;
    }

    /** Bytes that the receiver has not confirmed. */
    long unacknowledged(long now) {
        flow.acks.collect(now);
        return Math.max(0, written - acknowledged);
    }

    /** Segments of which it has not heard. */
    long underWay() {
        return flow.wire.launched() - heard;
    }

    long written() {
        return written;
    }

    boolean finished() {
        return isFinished;
    }

    boolean hasFin() {
        return fin;
    }

    /** A segment took {@code nanos} one way. */
    void travelled(long nanos) {
        timer.travelled(nanos);
    }

    /** What a segment and its acknowledgement take, in nanoseconds. */
    long roundTrip() {
        return timer.roundTrip();
    }

    private boolean mayGo() {
        return !stopped && (sent < end() || !flow.losses.isEmpty());
    }

    private boolean repair(long now) {
        boolean known = flow.losses.isKnown(heard);
        if (known) {
            congestion.lost(acknowledged, sent);
            flow.losses.repair(now, flow.wire);
        }
        return known;
    }

    private boolean sendNext(long now) {
        long begin = sent;
        sent += next();
        if (sent > begin) {
            flow.wire.send(now, begin, sent);
        }
        return sent > begin;
    }

    /** Positions in the next segment, 0 if it must wait. FIN rides on the last bytes. */
    private int next() {
        long data = written - sent;
        if (data <= 0) {
            return (int) (end() - sent);
        }
        int most = (int) Math.min(data, limit - sent);
        boolean last = most == data && most < flow.there.mss();
        if (most <= 0 || last && held()) {
            return 0;
        }
        int n = flow.there.segment(most);
        if (n < data) {
            return n;
        }
        small = last ? written : small;
        return fin ? n + 1 : n;
    }

    /** RFC 896 (Nagle) as Linux has it: a segment that is not full waits while another such is unacknowledged, and more may join it. */
    private boolean held() {
        return !flow.from.settings.noDelay() && !fin && acknowledged < small;
    }

    private long end() {
        return fin ? written + 1 : written;
    }

    private long room() {
        int set = flow.from.settings.sendBuffer();
        return (set == TcpSettings.AUTOMATIC ? capacity() - (written - sent) : set - (written - acknowledged))
                - (flow.proxy == null ? 0 : flow.proxy.held(flow.side));
    }

    private int capacity() {
        int set = flow.from.settings.sendBuffer();
        return set == TcpSettings.AUTOMATIC ? flow.there.sendBuffer() : set;
    }
}
