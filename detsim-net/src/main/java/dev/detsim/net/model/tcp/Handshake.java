package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.rule.Journey;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The client's part of SYN, SYN-ACK, ACK. As an event it is the client's timer: a SYN without an answer is sent again 1, 2, 3, 4,
 * 5, 7, 11, 19, 35 and 67 seconds after the first ({@code net.ipv4.tcp_syn_linear_timeouts} = 4, {@code tcp_syn_retries} = 6), and
 * given up after 134.7, as measured: Linux's timers are coarser the longer they are. If nobody on the Ethernet answers for the
 * address, ARP gives up after three seconds.
 */
final class Handshake extends EventQueue.Event implements ControlBlock.Attempt {
    static final long FIRST_TIMEOUT = 1_000_000_000L;
    private static final long[] TIMEOUTS = LongStream.of(10, 10, 10, 10, 10, 20, 40, 80, 160, 320, 677)
            .map(tenths -> tenths * FIRST_TIMEOUT / 10).toArray();
    private static final int ARP_RETRIES = 3;

    final Network network;
    final ControlBlock client;
    final Link there;
    private final @Nullable HostStack target;
    private Link back;
    private @Nullable HalfOpen server;
    private int retries;
    private long travel;

    Handshake(HostStack source, ControlBlock client) {
        this.network = client.network;
        this.client = client;
        target = source.hostAt(client.remote.getAddress());
        there = network.link(source, client.local, target, client.remote);
        back = network.link(target, client.remote, source, client.local);
    }

    HostStack target() {
        return Check.present(target, "only a host answers");
    }

    /** Sends the first SYN. */
    void start(long now) {
        there.note(() -> "connects to port " + client.remote.getPort() + " of");
        sendSyn(now);
    }

    @Override
    public Link there() {
        return there;
    }

    @Override
    public void ended() {
        network.queue().cancel(this);
    }

    @Override
    protected void happen(long now) {
        if (++retries == ARP_RETRIES && there.isUnanswered()) {
            client.fail(Errno.EHOSTUNREACH);
        } else if (retries == TIMEOUTS.length) {
            client.fail(Errno.ETIMEDOUT);
        } else {
            sendSyn(now);
        }
    }

    /** The server has answered: from now on the client is connected, and says so. */
    void synAckArrives(long now) {
        if (client.isConnecting()) {
            network.queue().cancel(this);
            network.tap().connected();
            client.establish(now);
        }
        HalfOpen answering = Check.present(server, "only a server answers");
        if (client.isEstablished()) {
            sendAck(now, answering);
        } else {
            send(now, there, _ -> answering.refuse());
        }
    }

    /** Has {@code arrival} run when a segment that sets out now arrives, if it does. */
    void send(long now, Link link, LongConsumer arrival) {
        Journey packet = link.packet(now, 0);
        long nanos = link.travel(now, packet);
        if (nanos != Link.LOST) {
            travel = nanos;
            arrive(now + nanos, link, packet, arrival);
        }
    }

    /** How long the last segment has taken one way, in nanoseconds. */
    long travel() {
        return travel;
    }

    /** Within a host the server has the connection before the client's {@code connect} returns. */
    private void sendAck(long now, HalfOpen answering) {
        Journey packet = there.packet(now, 0);
        long nanos = there.travel(now, packet);
        if (there.local()) {
            answering.confirmed(now);
        } else if (nanos != Link.LOST) {
            arrive(client.outgoing().wire.behind(now + nanos), there, packet, answering::confirmed);
        }
    }

    private void arrive(long at, Link link, @Nullable Journey packet, LongConsumer arrival) {
        network.queue().at(at, now -> link.arrive(now, packet, arrival));
    }

    private void sendSyn(long now) {
        network.queue().put(this, now + TIMEOUTS[retries]);
        if (target != null) {
            send(now, there, this::synArrives);
        }
    }

    private void synArrives(long now) {
        if (server != null && server.isWaiting()) {
            server.sendSynAck(now);
        } else if (client.isConnecting()) {
            answer(now, target().listenerAt(client.remote, client.local));
        }
    }

    private void answer(long now, @Nullable Pollable socket) {
        back = back.renewed(); // The server may have lost its power since the first SYN.
        if (client.local.equals(client.remote)) {
            connectToItself(now);
        } else if (!(socket instanceof Listener listener)) {
            send(now, back, _ -> refused());
        } else if (!listener.isFull()) {
            server = new HalfOpen(this, listener, back);
            server.sendSynAck(now);
        }
    }

    /** The socket's own SYN comes back to it: a simultaneous open (RFC 9293, 3.5) of one end. */
    private void connectToItself(long now) {
        Flow both = new Flow(client, client, there, back, travel);
        client.join(both, both);
        network.queue().cancel(this);
        network.tap().connected();
        client.establish(now);
    }

    private void refused() {
        if (client.isConnecting()) {
            client.reset();
        }
    }
}
