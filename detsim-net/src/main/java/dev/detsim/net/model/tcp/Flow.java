package dev.detsim.net.model.tcp;

import dev.detsim.net.call.CallProxy;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Network;
import dev.detsim.net.protocol.Protocol.Side;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection: what {@code from} sends to {@code to}. A position counts the bytes since the start; FIN is one
 * more position behind the last byte. At all times
 * {@code read <= delivered <= sent <= written} (+ 1 with FIN) and {@code acknowledged <= delivered}.
 */
final class Flow {
    final Network network;
    final ControlBlock from;
    final ControlBlock to;
    final Link there;
    final Link back;
    final Ring bytes = new Ring();
    final Losses losses = new Losses();
    final Wire wire = new Wire(this);
    final Acks acks = new Acks(this);
    final Messages messages = new Messages(this);
    final Receiver receiver;
    final Sender sender;
    /** The side of {@link #from}. */
    Side side = Side.CLIENT;
    /** The same for both directions; null while writes go straight into the send buffer. */
    @Nullable
    CallProxy proxy;

    /** A direction in which the first segment, one of the handshake, has taken {@code travel} nanoseconds. */
    Flow(ControlBlock from, ControlBlock to, Link there, Link back, long travel) {
        this.network = from.network;
        this.from = from;
        this.to = to;
        this.there = there;
        this.back = back;
        receiver = new Receiver(this);
        sender = new Sender(this, travel);
    }
}
