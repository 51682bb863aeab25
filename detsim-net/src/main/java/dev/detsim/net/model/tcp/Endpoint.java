package dev.detsim.net.model.tcp;

import dev.detsim.net.call.CallProxy;
import dev.detsim.net.model.Binding;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.rule.Journey;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One end of a connection as a process holds it. Never blocks: what cannot be done now returns 0, and the watcher is
 * told when to ask again.
 */
public final class Endpoint implements Pollable {
    private final ControlBlock block;

    Endpoint(ControlBlock block) {
        this.block = block;
    }

    /** Begins to connect from the port that {@code binding} holds. The watcher is told of the outcome. */
    public static Endpoint connect(long now, Binding binding, InetSocketAddress remote, TcpSettings settings)
            throws ErrnoException {
        HostStack host = binding.host();
        InetSocketAddress bound = binding.address();
        InetSocketAddress local = new InetSocketAddress(host.source(bound.getAddress(), remote), bound.getPort());
        ControlBlock block = new ControlBlock(host, local, remote, settings);
        Handshake handshake = new Handshake(host, block);
        block.holds(binding.connectionBegins(), handshake);
        binding.release();
        handshake.start(now);
        return new Endpoint(block);
    }

    /** Hides the connection from the server for now. Call it directly after {@link #connect}. */
    public DeferredAccept deferAccept() {
        var deferred = new DeferredAccept();
        block.deferred = deferred;
        return deferred;
    }

    /** Returns whether a gateway could reject the next request without leaving the server with an empty connection. */
    public boolean canBeRejected() {
        return block.deferred == null || !block.deferred.hasExpired();
    }

    /** Its own address and port. */
    public InetSocketAddress local() {
        return block.local;
    }

    /** The peer's address and port. */
    public InetSocketAddress remote() {
        return block.remote;
    }

    @Override
    public void watch(Pollable.Watcher watcher) {
        block.watcher = watcher;
    }

    /** Changes what the process has set. */
    public void settings(long now, TcpSettings settings) {
        block.settings = settings;
        block.adjust(now);
    }

    /** Whether the handshake has not ended yet. */
    public boolean isConnecting() {
        return block.isConnecting();
    }

    /** Whether it can still send. */
    public boolean isEstablished() {
        return block.isEstablished();
    }

    /** Whether the handshake has succeeded, whatever has happened since. */
    public boolean hasConnected() {
        return block.hasConnected();
    }

    /** The error that the next call would report, which then is forgotten as in Linux; null if none. */
    public @Nullable Errno takeError() {
        return block.takeError();
    }

    /** Bytes that can be read. */
    public int available() {
        Flow in = block.incoming();
        return in == null ? 0 : in.receiver.available();
    }

    @Override
    public int ready(long now, int interest) {
        int ready = available() > 0 || block.ended() || block.isDead() ? READ : 0;
        if ((interest & WRITE) != 0 && isWritable(now)) {
            ready |= WRITE;
        }
        return block.isDead() || block.ended() && block.finished() ? interest & ready | HANG_UP : interest & ready;
    }

    /** Whether {@link #write} has room worth waking a thread for, or fails. */
    private boolean isWritable(long now) {
        return block.isDead() || isEstablished() && (block.finished() || block.outgoing().sender.writable(now));
    }

    /** Reads what there is, at most {@code length} bytes: their number, 0 if there are none yet, -1 at the end. */
    public int read(long now, byte[] to, int offset, int length) throws ErrnoException {
        Flow in = block.incoming();
        if (in != null && in.receiver.available() > 0) {
            return in.receiver.read(now, to, offset, length);
        }
        if (block.ended()) {
            return -1;
        }
        raise();
        return block.isDead() ? -1 : 0;
    }

    /** Writes what there is room for: the number of bytes. If that is not all, the watcher will be told of room. */
    public int write(long now, byte[] from, int offset, int length) throws ErrnoException {
        raise();
        if (!isEstablished() || block.finished()) {
            throw new ErrnoException(Errno.EPIPE);
        }
        return block.outgoing().sender.write(now, from, offset, length);
    }

    /** Returns the proxy of its connection if the bytes, which it is about to write, may belong to gRPC; else null. */
    public @Nullable CallProxy grpcProxy(byte[] bytes, int offset, int length) {
        CallProxy proxy = isEstablished() ? ProxyOutlet.proxyFor(block.outgoing(), bytes, offset, length) : null;
        return proxy != null && proxy.isGrpc() ? proxy : null;
    }

    /**
     * Returns how many bytes it can write if its peer reads none. Linux doubles the sizes that a program sets (socket(7)). A server on the same
     * host stands for a remote one, so the automatic sizes are those of Ethernet.
     */
    public int roomWithoutReader() {
        int send = block.settings.sendBuffer();
        int receive = block.outgoing().to.settings.receiveBuffer();
        return (send == TcpSettings.AUTOMATIC ? Link.SEND_BUFFER : 2 * send)
                + (receive == TcpSettings.AUTOMATIC ? Receiver.FIRST_WINDOW : 2 * receive);
    }

    /** Whether the peer does not read urgent data as any other: it drops it, and there is no need to send it. */
    public boolean dropsUrgentData() {
        return isEstablished() && !block.finished() && !block.outgoing().to.settings.urgentInline();
    }

    /** Half-close: the peer sees the end behind what was written. */
    public void shutdownOutput(long now) {
        if (isEstablished()) {
            block.outgoing().sender.finish(now);
        }
    }

    /** Whether all that was written, and the end, has been acknowledged; if not, the watcher will be told. */
    public boolean isDrained(long now) {
        return !isEstablished() || block.outgoing().sender.drained(now);
    }

    /** The process lets go of it: FIN behind what was written, or RST if something was not read. */
    public void close(long now) {
        if (available() > 0) {
            abort(now);
        } else {
            shutdownOutput(now);
            block.orphan(now);
        }
    }

    /** The process lets go of it with RST; what was not sent is dropped. */
    public void abort(long now) {
        if (isEstablished()) {
            block.abort(now);
        }
        block.orphan(now);
    }

    /** Whether it is connected, and {@code picked} says so of what its peer sends. */
    public boolean gets(long now, Predicate<Journey> picked) {
        Flow in = block.incoming();
        return in != null && (isEstablished() || isConnecting() && in.from.isEstablished()) && !in.there.local()
                && in.there.carries(now, picked);
    }

    /** Returns the server's end of its connection while the last packet of the handshake is on its way there. */
    public Optional<Endpoint> halfOpenPeer() {
        Flow in = block.incoming();
        return in != null && isEstablished() && in.from.isConnecting() ? Optional.of(new Endpoint(in.from))
                : Optional.empty();
    }

    /** Returns whether it is connected to a socket of its own host, and {@code picked} says so of what it sends. */
    public boolean sendsWithinHost(long now, Predicate<Journey> picked) {
        return isWithinHost() && block.outgoing().there.carries(now, picked);
    }

    /** Returns whether it is connected, not yet silent, and {@code picked} says so of what it or its peer sends. */
    public boolean carries(long now, Predicate<Journey> picked) {
        Flow in = block.incoming();
        return in != null && isEstablished() && !in.there.isDropped() && !in.there.local()
                && (in.there.carries(now, picked) || in.back.carries(now, picked));
    }

    /** Drops all packets of its connection from now on, in both directions. A stub still sees its client close, so it never hangs. */
    public void silence() {
        Flow in = Check.present(block.incoming(), "only a connection can go silent");
        if (!in.there.local()) {
            in.there.drop();
        }
        in.back.drop();
    }

    /** RST arrives, whoever has sent it. */
    public void reset() {
        block.reset();
    }

    /** Fails an attempt to connect, as when no host answers for the address. */
    public void failToReach() {
        block.fail(Errno.EHOSTUNREACH);
    }

    /** Resets this end and that of its peer. */
    public void resetBothEnds() {
        Flow in = block.incoming();
        block.reset();
        if (in != null) {
            in.from.reset();
        }
    }

    /** Returns whether it is connected to a socket of its own host. */
    public boolean isWithinHost() {
        return isEstablished() && block.outgoing().there.local();
    }

    /** Returns whether it still seems connected, although its connection is silent or its peer is gone. */
    public boolean isBroken() {
        Flow in = block.incoming();
        return in != null && isEstablished() && !block.ended()
                && (in.there.isDropped() || in.from.isForgotten() || in.from.isDead());
    }

    /** Skips TCP's timeouts on a {@linkplain #isBroken broken} connection: that of keep-alive, and that of retransmission if it is silent. */
    public void timeOut(long now) {
        Flow out = block.outgoing();
        block.givesUpEarly = out.there.isDropped();
        if (block.settings.keepAlive() != null || (block.givesUpEarly && out.sender.unacknowledged(now) > 0)) {
            block.fail(Errno.ETIMEDOUT);
        }
    }

    /** Its state and what is under way, for people. */
    public String describe(long now) {
        if (!isEstablished()) {
            return isConnecting() ? "connecting" : "reset or timed out";
        }
        return available() + " bytes unread, " + block.outgoing().sender.unacknowledged(now)
                + " bytes unacknowledged" + (block.ended() ? ", closed by the peer" : "");
    }

    private void raise() throws ErrnoException {
        Errno raised = takeError();
        if (raised != null) {
            throw new ErrnoException(raised);
        }
    }
}
