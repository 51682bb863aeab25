package dev.detsim.net.model.tcp;

import dev.detsim.net.model.Binding;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.rule.Journey;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection as its kernel holds it (RFC 9293 says TCB): connecting, then established, then dead. A process that
 * lets go of it leaves an orphan, which still sends what is buffered.
 */
final class ControlBlock {
    private enum State {
        CONNECTING, ESTABLISHED, DEAD
    }

    private static final long NEVER = Long.MAX_VALUE;
    final Network network;
    final long id;
    final InetSocketAddress local;
    final InetSocketAddress remote;
    TcpSettings settings;
    /** Whether the first retransmission timeout ends the connection. */
    boolean givesUpEarly;
    Pollable.Watcher watcher = Pollable.Watcher.NONE;
    /** Null unless this end is a client whose server accepts the connection late. */
    @Nullable
    DeferredAccept deferred;
    final HostStack host;
    private final int boots;
    private final KeepAlive keepAlive = new KeepAlive(this);
    private State state = State.CONNECTING;
    private @Nullable Attempt handshake;
    private Binding.@Nullable Connection port;
    private @Nullable Flow out;
    private @Nullable Flow in;
    private @Nullable Errno error;
    private boolean connected;
    private boolean orphan;
    private long lastHeard;
    private long endedAt = NEVER;
    private boolean closedFirst;

    ControlBlock(HostStack host, InetSocketAddress local, InetSocketAddress remote, TcpSettings settings) {
        this.network = host.network();
        this.host = host;
        boots = host.boots();
        this.id = network.nextConnection();
        this.local = local;
        this.remote = remote;
        this.settings = settings;
    }

    boolean isConnecting() {
        return state == State.CONNECTING;
    }

    boolean isEstablished() {
        return state == State.ESTABLISHED;
    }

    boolean hasConnected() {
        return connected;
    }

    boolean isDead() {
        return state == State.DEAD;
    }

    boolean isOrphan() {
        return orphan;
    }

    long lastHeard() {
        return lastHeard;
    }

    Flow outgoing() {
        return Check.present(out, "an established connection has a way out");
    }

    /** Null until the peer is known. */
    @Nullable
    Flow incoming() {
        return in;
    }

    /** Whether the peer has sent its end and it has arrived. */
    boolean ended() {
        return in != null && in.receiver.ended();
    }

    /** Whether this side has sent its end, or is about to. */
    boolean finished() {
        return out != null && out.sender.finished();
    }

    /** The error that the next call reports, which then is forgotten, as in Linux; null if none. */
    @Nullable
    Errno takeError() {
        Errno taken = error;
        error = null;
        return taken;
    }

    /** Gives it what it must let go of when it ends. */
    void holds(Binding.Connection newPort, Attempt attempt) {
        port = newPort;
        handshake = attempt;
    }

    /** The peer is known: bytes may flow. */
    void join(Flow outgoing, Flow incoming) {
        out = outgoing;
        in = incoming;
    }

    /** The settings have changed. */
    void adjust(long now) {
        if (isEstablished()) {
            outgoing().sender.push(now);
            keepAlive.adjust(now);
        }
    }

    /** The handshake has succeeded on this side. */
    void establish(long now) {
        Check.that(isConnecting(), "a connection is established once");
        state = State.ESTABLISHED;
        connected = true;
        lastHeard = now;
        keepAlive.adjust(now);
        watcher.ready(Pollable.WRITE);
    }

    /** The peer has shown a sign of life. Its first data does for the last part of a handshake. */
    void heard(long now) {
        lastHeard = now;
        if (endedAt == NEVER && ended()) {
            endedAt = now;
            closedFirst = finished();
        }
        if (isConnecting() && handshake != null) {
            handshake.confirmed(now);
        }
    }

    /** It sends something, which arrives at {@code arrival}. */
    void answers(long now, long arrival) {
        if (in != null) {
            in.receiver.answer(now, arrival);
        }
    }

    /** Whether it drops data, as it waits for the last part of the handshake and has no room for that. */
    boolean isFull() {
        return isConnecting() && handshake != null && !handshake.hasRoom();
    }

    /** Whether its host has lost its power since: the kernel that it has now does not know the connection. */
    boolean isForgotten() {
        return host.boots() != boots;
    }

    /** Whether data that has arrived is answered with RST: nobody will read it, or nobody knows the connection. */
    boolean turnsAway(long now, long data) {
        if (isDead() || isForgotten() || orphan && data > 0) {
            abort(now);
            return true;
        }
        return false;
    }

    /** No process holds it any more. */
    void orphan(long now) {
        orphan = true;
        watcher = Pollable.Watcher.NONE;
        if (isEstablished()) {
            network.queue().cancel(keepAlive);
            leavePort(now);
        } else {
            die();
        }
    }

    /** Answers with RST if there is anyone to answer, and ends. */
    void abort(long now) {
        if (out != null) {
            sendReset(now, out);
        }
        die();
    }

    /** RST has arrived. After the end of the input it is EPIPE, as in Linux. */
    void reset() {
        fail(isConnecting() ? Errno.ECONNREFUSED : ended() ? Errno.EPIPE : Errno.ECONNRESET);
    }

    /** Ends it with an error. */
    void fail(Errno reason) {
        if (!isDead()) {
            error = reason;
            if (handshake != null) {
                handshake.there().noteFailure(reason.text());
            }
            die();
        }
    }

    private static void sendReset(long now, Flow flow) {
        Link there = flow.there.renewed();
        Journey packet = there.packet(now, 0);
        long travel = there.travel(now, packet);
        if (travel != Link.LOST) {
            flow.network.queue().at(flow.wire.behind(now + travel),
                    at -> there.arrive(at, packet, _ -> flow.to.reset()));
        }
    }

    private void die() {
        if (!isDead()) {
            state = State.DEAD;
            stopTimers();
            release();
            watcher.ready(Pollable.READ | Pollable.WRITE);
        }
    }

    private void stopTimers() {
        network.queue().cancel(keepAlive);
        if (handshake != null) {
            handshake.ended();
        }
        if (out != null) {
            out.sender.stop();
        }
    }

    /** Who closes first waits until nothing of the connection can be under way any more. */
    private void leavePort(long now) {
        if (port != null && (closedFirst || endedAt == NEVER)) {
            port.closedFirst(Math.min(now, endedAt));
        } else {
            release();
        }
    }

    private void release() {
        if (port != null) {
            port.end();
            port = null;
        }
    }

    /** One side of a handshake, as the control block on that side knows it. */
    interface Attempt {
        /** The way to the other side. */
        Link there();

        /** The connection is dead. */
        void ended();

        /** Whether the connection can begin. */
        default boolean hasRoom() {
            return true;
        }

        /** It has heard from its peer, perhaps not for the first time. */
        default void confirmed(long now) {
        }
    }
}
