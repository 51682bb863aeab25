package dev.detsim.net;

import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.trace.Kind;
import dev.detsim.core.trace.Payload;
import dev.detsim.core.trace.Transfer;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Tap;
import dev.detsim.net.protocol.Conversation;
import dev.detsim.net.protocol.EffectProtocols;
import dev.detsim.net.protocol.Protocols;
import java.net.InetSocketAddress;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Folds what the network does into the trace of its world, and counts it. */
final class NetworkTrace implements Tap {
    private final DriverContext context;
    private final Protocols protocols;
    // Made when they are needed: a counter of nothing is not shown.
    private @Nullable LongConsumer segments;
    private @Nullable LongConsumer bytes;
    private @Nullable EffectProtocols effects;
    private long datagrams;

    NetworkTrace(DriverContext context, Protocols protocols) {
        this.context = context;
        this.protocols = protocols;
    }

    @Override
    public void segment(Link.Way way, int length, long now, long travel, String content) {
        int from = number(way.from());
        context.fold(Kind.NETWORK, now + travel ^ (long) from << 48 ^ (long) number(way.to()) << 32);
        if (segments == null) {
            segments = context.counter("segments");
        }
        segments.accept(1);
        if (from >= 0 && context.isRecording()) {
            context.packet(from, number(way.to()), travel < 0 ? -1 : now + travel,
                    () -> new Payload.Packet(length, address(way.source()), address(way.target()), travel < 0,
                            content));
        }
    }

    private static Payload.Packet.Address address(InetSocketAddress socket) {
        return new Payload.Packet.Address(socket.getAddress().getHostAddress(), socket.getPort());
    }

    private static int number(@Nullable HostStack host) {
        return host == null ? -1 : host.number();
    }

    @Override
    public void arrived(long connection, long now, long length) {
        context.fold(Kind.NETWORK, now ^ connection << 32);
        if (bytes == null) {
            bytes = context.counter("bytes");
        }
        bytes.accept(length);
    }

    @Override
    public void bytes(byte[] bytes, int from, int length) {
        context.fold(Kind.NETWORK, bytes, from, length);
    }

    @Override
    public void effective(String fault) {
        context.effective(fault);
    }

    @Override
    public void event(int station, int peer, Supplier<String> detail) {
        context.event(Kind.NETWORK, station, () -> detail.get() + " " + name(peer));
    }

    @Override
    public void received(int station, int peer, long length) {
        context.emit(Kind.NETWORK, station, () -> new Payload.Arrival(length, name(peer)));
    }

    @Override
    public void routine(int station, int peer, Supplier<String> detail) {
        context.emit(Kind.NETWORK, station, () -> new Payload.Routine(detail.get() + " " + name(peer)));
    }

    @Override
    public void failed(int station, int peer, String reason) {
        context.emit(Kind.NETWORK, station, () -> new Payload.ConnectionFailure(reason, name(peer)));
    }

    @Override
    public void lost(int station, int peer) {
        context.emit(Kind.NETWORK, station, () -> new Payload.PacketLoss(name(peer)));
    }

    @Override
    public @Nullable Conversation newConversation() {
        return context.isRecording() ? Conversation.open(protocols) : null;
    }

    @Override
    public void transfers(long stream, long from, long to, boolean isArrival) {
        if (context.isRecording()) {
            context.transfers(new Transfer(stream, from, to, isArrival));
        }
    }

    @Override
    public void transferEnds() {
        if (context.isRecording()) {
            context.transfers(null);
        }
    }

    @Override
    public long newDatagram() {
        return -++datagrams;
    }

    @Override
    public void message(int station, int peer, boolean isSent, String summary) {
        context.emit(Kind.NETWORK, station, () -> new Payload.Message(isSent, summary, name(peer)));
    }

    @Override
    public void sent(int peer, byte[] data, int offset, int length) {
        context.sent(peer, data, offset, length);
    }

    @Override
    public EffectProtocols.@Nullable Connection effectsOf(HostStack server) {
        if (effects == null) {
            effects = context.calls().effectSink().map(EffectProtocols::new).orElse(null);
        }
        return effects == null ? null : effects.open(name(number(server)));
    }

    private String name(int station) {
        return station < 0 ? "an unknown host" : context.hosts().get(station).name();
    }

    @Override
    public void connected() {
        context.count("connections", 1);
    }
}
