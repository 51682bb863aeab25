package dev.detsim.net.jdk;

import dev.detsim.core.driver.Reason;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.tcp.Endpoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TcpSocket} whose calls wait until they are done. The order of the checks follows {@code NioSocketImpl}; each call with
 * an effect is a scheduling point first.
 */
final class BlockingSocket {
    private final OpenSockets sockets;
    private final Waiters input;
    private final Waiters output;
    private SocketState state = SocketState.NEW;
    private @Nullable TcpSocket socket;
    private @Nullable BlockingStream stream;

    BlockingSocket(OpenSockets sockets) {
        this.sockets = sockets;
        input = sockets.newWaiters(() -> reason(Pollable.READ));
        output = sockets.newWaiters(() -> reason(Pollable.WRITE));
    }

    private Reason reason(int events) {
        return socket == null ? Reason.UNKNOWN : socket.reason(events);
    }

    /** Also closed if its process has ended. */
    SocketState state() {
        return socket != null && socket.isClosed() ? SocketState.CLOSED : state;
    }

    /** The socket under it, which must be open. */
    TcpSocket open() throws SocketException {
        state().ensureOpen();
        return Objects.requireNonNull(socket);
    }

    void create(boolean server) throws IOException {
        if (state() != SocketState.NEW) {
            throw new IOException("Already created");
        }
        NetworkErrors.ensureRoom(sockets);
        use(new TcpSocket(sockets, new TcpOptions(server)), SocketState.UNCONNECTED);
    }

    /** Becomes the accepted end of a connection. */
    void join(TcpSocket accepted) {
        use(accepted, SocketState.CONNECTED);
        stream = new BlockingStream(sockets, this, accepted, input, output);
    }

    private void use(TcpSocket opened, SocketState next) {
        socket = opened;
        state = next;
        opened.watch(this::ready);
    }

    private void ready(int what) {
        Waiters.wake(what, input, output);
    }

    void bind(InetAddress host, int port) throws IOException {
        sockets.point();
        if (open().isBound()) {
            throw new SocketException("Already bound");
        }
        try {
            open().bind(host, port);
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
    }

    void listen(int backlog) throws IOException {
        sockets.point();
        try {
            bound().listen(backlog);
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
    }

    private TcpSocket bound() throws SocketException {
        if (!open().isBound()) {
            throw new SocketException("Not bound");
        }
        return open();
    }

    /** Waits for a connection, at most {@code millis} milliseconds if that is not 0. */
    TcpSocket accept(int millis) throws IOException {
        sockets.point(SystemCall.ACCEPT);
        TcpSocket listening = bound();
        long deadline = input.deadline(millis);
        try {
            TcpSocket accepted = listening.tryAccept();
            while (accepted == null) {
                input.await(deadline, "Accept timed out");
                accepted = open().tryAccept();
            }
            return accepted;
        } catch (ErrnoException e) {
            throw NetworkErrors.ofAccept(e);
        }
    }

    /** Connects and waits until that has succeeded or failed, at most {@code millis} milliseconds if that is not 0. */
    void connect(InetAddress host, int port, int millis) throws IOException {
        sockets.pointBeforeConnect(host);
        state().ensureUnconnected();
        state = SocketState.CONNECTING;
        try {
            TcpSocket connecting = open();
            connecting.connect(host, port);
            stream = new BlockingStream(sockets, this, connecting, input, output);
            boolean polls = millis > 0 || DetsimThreadHooks.currentThread().isVirtual();
            awaitConnection(Objects.requireNonNull(connecting.endpoint()), output.deadline(millis), polls);
        } catch (ErrnoException e) {
            throw NetworkErrors.of(e);
        }
        state = SocketState.CONNECTED;
    }

    /** A connection that was reset since it was made is connected all the same: its first use will say so. */
    private void awaitConnection(Endpoint connecting, long deadline, boolean polls) throws IOException {
        while (connecting.isConnecting()) {
            output.await(deadline, "Connect timed out");
            open();
        }
        Errno error = connecting.hasConnected() ? null : connecting.takeError();
        if (error != null) {
            throw polls ? NetworkErrors.ofPoll(error) : NetworkErrors.of(error);
        }
    }

    /** Its bytes, once it is connected. */
    BlockingStream stream() throws SocketException {
        state().ensureConnected();
        return Objects.requireNonNull(stream);
    }

    /** Its bytes even if it was closed since: a stream that has ended stays at its end. */
    BlockingStream streamOrPast() throws SocketException {
        return stream == null ? stream() : stream;
    }

    void close() {
        if (state() == SocketState.NEW) {
            state = SocketState.CLOSED;
        }
        if (state() != SocketState.CLOSED) {
            sockets.point();
        }
        if (state() != SocketState.CLOSED) {
            closeOpen(Objects.requireNonNull(socket));
        }
    }

    private void closeOpen(TcpSocket open) {
        state = SocketState.CLOSED;
        input.wake();
        output.wake();
        finishOutput(open, open.options().linger());
        open.close();
    }

    /** As in the JDK, FIN goes ahead of a RST that unread data may cause, but not of one that was asked for by linger 0. */
    private void finishOutput(TcpSocket open, int linger) {
        Endpoint endpoint = open.endpoint();
        if (endpoint != null && linger != 0) {
            endpoint.shutdownOutput(sockets.now());
        }
        if (endpoint != null && linger > 0) {
            awaitAcknowledgement(endpoint, output.deadline(linger * 1000));
        }
    }

    /** A positive linger interval: waits until all is acknowledged, unless there are unread data and hence a RST. */
    private void awaitAcknowledgement(Endpoint endpoint, long deadline) {
        while (endpoint.available() == 0 && !endpoint.isDrained(sockets.now()) && output.remaining(deadline) > 0) {
            sockets.arm();
            output.awaitQuietly(deadline);
        }
    }

    void urgentInline(boolean value) throws SocketException {
        open().options().urgentInline(value);
        open().adjust();
    }

    void setOption(SocketOption<?> option, Object value) throws SocketException {
        open().setOption(option, value);
    }
}
