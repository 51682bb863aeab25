package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Errno;

/**
 * The retransmission timer of a {@link Sender} (RFC 6298 with the constants of Linux), which begins with a tail loss probe
 * (RFC 8985) if more than one segment is under way. The model knows what was lost, so the timer runs only when something was:
 * a segment, an acknowledgement or a window update.
 */
final class Retransmission extends EventQueue.Event {
    private static final long RTO_MIN = 200_000_000L;
    private static final long RTO_MAX = 120_000_000_000L;
    /** Two ticks of a kernel with 250 a second. */
    private static final long PROBE_MIN = 8_000_000L;
    /** {@code net.ipv4.tcp_retries2}: gives up after some 15 minutes. */
    private static final int RETRIES = 15;
    /** {@code net.ipv4.tcp_orphan_retries}: for a connection that no process holds any more. */
    private static final int ORPHAN_RETRIES = 8;

    private final Flow flow;
    private final Sender sender;
    private boolean probing;
    private boolean probed;
    private int retries;
    private long travel;

    Retransmission(Flow flow, Sender sender, long travel) {
        this.flow = flow;
        this.sender = sender;
        this.travel = travel;
    }

    /** Something was lost that set out at {@code sentAt}. */
    void lost(long now, long sentAt) {
        boolean early = !probed && sender.underWay() > 1;
        if (early || !pending()) {
            probing = early;
            flow.network.queue().put(this, Math.max(now, sentAt + (early ? 2 * roundTrip() + PROBE_MIN : timeout())));
        }
    }

    /** The receiver has got on: the back-off starts anew. */
    void progress(long now) {
        retries = 0;
        probed = false;
        if (pending()) {
            flow.network.queue().cancel(this);
            lost(now, now);
        }
    }

    /** Smooths the time of one way as TCP does the round trip. */
    void travelled(long nanos) {
        travel = (7 * travel + nanos) / 8;
    }

    long roundTrip() {
        return 2 * travel;
    }

    @Override
    protected void happen(long now) {
        flow.acks.collect(now);
        if (sender.settled()) {
            retries = 0;
        } else if (probing) {
            again(now, false);
        } else if (flow.from.givesUpEarly || retries++ == (flow.from.isOrphan() ? ORPHAN_RETRIES : RETRIES)) {
            flow.from.fail(flow.there.isUnanswered() ? Errno.EHOSTUNREACH : Errno.ETIMEDOUT);
        } else {
            again(now, true);
        }
    }

    private void again(long now, boolean timedOut) {
        probing = false;
        probed = true;
        if (!flow.wire.isEmpty()) {
            lost(now, now);
        } else if (!sender.repeat(now, timedOut)) {
            ask(now);
        }
    }

    /** Asks the receiver to repeat itself, as a retransmission of what has arrived or a zero-window probe does. */
    private void ask(long now) {
        if (!flow.there.probe(now, this::answer)) {
            lost(now, now);
        }
    }

    private void answer(long now) {
        if (!flow.to.turnsAway(now, 0)) {
            flow.acks.send(now, false);
        }
    }

    private long timeout() {
        return Math.min((RTO_MIN + roundTrip()) << Math.min(retries, 10), RTO_MAX);
    }
}
