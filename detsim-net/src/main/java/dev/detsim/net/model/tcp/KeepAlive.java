package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.rule.Journey;
import dev.detsim.net.model.tcp.TcpSettings.Patience;

/** The keep-alive timer, which asks a silent peer whether it is still there (RFC 1122, 4.2.3.6). */
final class KeepAlive extends EventQueue.Event {
    private final ControlBlock block;
    private int unanswered;

    KeepAlive(ControlBlock block) {
        this.block = block;
    }

    /** Starts, stops or changes with the settings. */
    void adjust(long now) {
        Patience patience = block.settings.keepAlive();
        if (patience == null || !block.isEstablished()) {
            block.network.queue().cancel(this);
        } else {
            block.network.queue().put(this, Math.max(now, block.lastHeard() + patience.idle()));
        }
    }

    @Override
    protected void happen(long now) {
        Patience patience = block.settings.keepAlive();
        if (patience == null || !block.isEstablished()) {
            return;
        }
        if (block.outgoing().sender.unacknowledged(now) > 0) {
            // Linux leaves this to the retransmission timer, whose patience is much longer.
            block.network.queue().put(this, now + patience.idle());
        } else if (now < block.lastHeard() + patience.idle()) {
            unanswered = 0;
            adjust(now);
        } else if (unanswered++ == patience.count()) {
            block.fail(Errno.ETIMEDOUT);
        } else {
            probe(now, patience);
        }
    }

    private void probe(long now, Patience patience) {
        block.network.queue().put(this, now + patience.interval());
        Flow out = block.outgoing();
        var _ = out.there.probe(now, at -> answer(at, out));
    }

    private void answer(long now, Flow out) {
        if (out.to.turnsAway(now, 0)) {
            return;
        }
        Journey packet = out.back.packet(now, 0);
        long back = out.back.travel(now, packet);
        if (back != Link.LOST) {
            block.network.queue().at(now + back, at -> out.back.arrive(at, packet, block::heard));
        }
    }
}
