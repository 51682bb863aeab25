package dev.detsim.net.model.tcp;

import dev.detsim.net.call.CallProxies;
import dev.detsim.net.call.CallProxy;
import dev.detsim.net.call.Outlet;
import dev.detsim.net.protocol.Protocol.Side;
import org.jspecify.annotations.Nullable;

/** The way from a {@link CallProxy} into the send buffer of a {@link Flow}. */
record ProxyOutlet(Flow flow) implements Outlet {
    /** Returns the proxy that gets a write; null if the connection has none and needs none. */
    static @Nullable CallProxy proxyFor(Flow flow, byte[] bytes, int offset, int length) {
        CallProxies proxies = flow.network.proxies();
        Flow back = flow.to.outgoing();
        if (flow.proxy != null || proxies == null || flow.from.id == flow.to.id) {
            return flow.proxy;
        }
        var need = proxies.need(flow.side, flow.sender.written() + back.sender.written() == 0, bytes, offset, length);
        if (need != null) {
            Flow up = flow.side == Side.CLIENT ? flow : back;
            Flow down = up.to.outgoing();
            flow.proxy = proxies.open(need, up.from.host.number(), up.to.host.number(), new ProxyOutlet(up),
                    new ProxyOutlet(down));
            back.proxy = flow.proxy;
        }
        return flow.proxy;
    }

    @Override
    public void send(long now, byte[] bytes, int offset, int length) {
        if (!flow.from.isDead() && !flow.sender.hasFin()) {
            flow.acks.collect(now);
            flow.sender.append(now, bytes, offset, length);
        }
    }

    @Override
    public void finish(long now) {
        flow.sender.appendFin(now);
    }

    @Override
    public void reset() {
        flow.from.reset();
        flow.to.reset();
    }
}
