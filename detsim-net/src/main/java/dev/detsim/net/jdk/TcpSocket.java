package dev.detsim.net.jdk;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.Binding;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Pollable;
import dev.detsim.net.model.tcp.DeferredAccept;
import dev.detsim.net.model.tcp.Endpoint;
import dev.detsim.net.model.tcp.Listener;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A TCP socket as the kernel sees it: options, then a port, then a listener or one end of a connection. It never waits;
 * its watcher is told when to try again. It belongs to the process that made it, whichever thread uses it.
 */
final class TcpSocket implements InetSocket, StreamSocket {
    private static final InetSocketAddress UNBOUND = new InetSocketAddress(Addresses.ANY, 0);
    private final OpenSockets sockets;
    private final Owner process;
    private final TcpOptions options;
    private Watcher watcher = Watcher.NONE;
    private @Nullable Binding binding;
    private @Nullable Listener listener;
    private @Nullable Endpoint endpoint;
    private @Nullable CallTracker calls;
    /** Null unless a fault changes what the peer does. */
    private @Nullable Gateway gateway;
    /** Null unless the first request on this connection may be rejected. */
    private @Nullable DeferredAccept deferred;
    /** Whether the other side has opened the connection. */
    private boolean accepted;
    private boolean inputClosed;
    private boolean closed;
    /** The unread bytes that the program knows to have arrived. No peer can delay them or take them back. */
    private int announced;
    private boolean hasReadEnd;

    /** A new socket of the calling process. */
    TcpSocket(OpenSockets sockets, TcpOptions options) {
        this.sockets = sockets;
        this.options = options;
        process = sockets.process();
        sockets.opened(process, this);
    }

    @Override
    public TcpOptions options() {
        return options;
    }

    boolean isClosed() {
        return closed;
    }

    boolean isBound() {
        return binding != null || endpoint != null;
    }

    @Override
    public void bind(InetAddress address, int port) throws SocketException, ErrnoException {
        InetSocketAddress local = new InetSocketAddress(Addresses.reachable(address), port);
        binding = host().bind(sockets.now(), local, options.reuseAddress(), options.reusePort());
    }

    /** Listens on the port that it is bound to. */
    @Override
    public void listen(int backlog) throws ErrnoException {
        Binding port = Check.present(binding, "only a bound socket listens");
        listener = Listener.open(port, backlog, options.settings());
        listener.watch(watcher);
        sockets.listens(process.host(), port.address().getPort());
    }

    /** Returns its port, if it listens. */
    Optional<Integer> listeningPort() {
        return listener == null || binding == null ? Optional.empty() : Optional.of(binding.address().getPort());
    }

    /** The oldest connection that waits, as a socket of the calling process; null if there is none. */
    @Nullable
    TcpSocket tryAccept() throws ErrnoException {
        if (listener == null) {
            throw new ErrnoException(Errno.EINVAL);
        }
        sockets.ensureRoom();
        if (hasCallErrors()) {
            sockets.context.calls().accepts(new AcceptState(this, listener, listener.address().getPort()));
        }
        if (hasCallErrors()
                && sockets.errorOf(SystemCall.ACCEPT, "on port " + listener.address().getPort(), Calls.Peer.NONE)
                        .isPresent()) {
            throw new ErrnoException(Errno.EMFILE);
        }
        Endpoint next = listener.accept();
        if (next == null) {
            return null;
        }
        TcpSocket accepted = new TcpSocket(sockets, new TcpOptions(options));
        accepted.endpoint = next;
        accepted.accepted = true;
        accepted.calls = new CallTracker(sockets, accepted.process, next, true);
        return accepted;
    }

    private record AcceptState(TcpSocket socket, Listener listener, int port) implements Calls.Listener {
        @Override
        public boolean isClosed() {
            return socket.isClosed();
        }

        @Override
        public boolean hasWaitingConnection() {
            return listener.connections().findAny().isPresent();
        }
    }

    /** Begins to connect; ready for {@link Pollable#WRITE} when that has succeeded or failed. */
    @Override
    public void connect(InetAddress requested, int port) throws SocketException, ErrnoException {
        InetAddress address = sockets.destination(requested, port);
        sockets.meet(address);
        sockets.servers().call(address, port);
        InetSocketAddress remote = new InetSocketAddress(Addresses.reachable(address), port);
        Errno error = hasCallErrors() && (!sockets.isOwn(requested) || sockets.context.calls().failsAnyCall())
                ? sockets.errorOf(SystemCall.CONNECT, "to " + sockets.name(remote), peerAt(remote))
                        .map(own -> Errno.valueOf(own.name())).orElse(null)
                : null;
        if (error != null && error != Errno.ECONNREFUSED && error != Errno.EHOSTUNREACH) {
            throw new ErrnoException(error);
        }
        Binding from = binding != null ? binding : host().bindFor(sockets.now(), remote);
        endpoint = Endpoint.connect(sockets.now(), from, remote, options.settings());
        binding = null;
        deferred = sockets.context.calls().mayRejectRequests() ? endpoint.deferAccept() : null;
        calls = new CallTracker(sockets, process, endpoint, false);
        endpoint.watch(watcher);
        // These two errors come from the network, so Linux reports them only after the call.
        if (error == Errno.ECONNREFUSED) {
            endpoint.reset();
        } else if (error != null) {
            endpoint.failToReach();
        }
        sockets.arm();
    }

    private Calls.Peer peerAt(InetSocketAddress remote) {
        if (accepted) {
            return Calls.Peer.CLIENT;
        }
        return sockets.isOwn(remote.getAddress()) ? Calls.Peer.LOCAL_SERVER : Calls.Peer.REMOTE_SERVER;
    }

    private boolean hasCallErrors() {
        return sockets.context.calls().hasCallErrors();
    }

    /** Injects the fault that hits this call. The caller gets an error as it would after any reset. */
    private void injectIfDue(SystemCall call, String direction) throws ErrnoException {
        Endpoint end = connected();
        CallError fault = !hasCallErrors() || !end.isEstablished() ? null : sockets.errorOf(call, direction + (accepted
                ? " a client of port " + end.local().getPort() + " at " + end.remote().getAddress().getHostAddress()
                : " " + sockets.name(end.remote())), peerAt(end.remote())).orElse(null);
        if (fault != null && fault != CallError.ECONNRESET) {
            gateway = new FaultyPeer(sockets.context, end, fault, () -> watcher.ready(READ));
        } else if (fault != null) {
            if (call == SystemCall.RECEIVE && sockets.context.calls().failsAnyCall() && end.available() > 0) {
                // The reset takes the place of the data, which the call would otherwise still return.
                var _ = end.read(sockets.now(), new byte[end.available()], 0, end.available());
            }
            end.resetBothEnds();
            sockets.arm();
        }
    }

    /** Its end of a connection; null before the first attempt to connect. */
    @Nullable
    Endpoint endpoint() {
        return endpoint;
    }

    @Override
    public Stream<Endpoint> connections() {
        return endpoint != null ? Stream.of(endpoint) : listener != null ? listener.connections() : Stream.empty();
    }

    private CallTracker calls() {
        return Check.present(calls, "only a connected socket reads and writes");
    }

    private Endpoint connected() {
        return Check.present(endpoint, "only a connected socket reads and writes");
    }

    @Override
    public int available() {
        announced = gateway instanceof FaultyPeer ? Math.max(announced, readable()) : readable();
        return announced;
    }

    private int readable() {
        return gateway == null ? connected().available() : gateway.available();
    }

    @Override
    public int tryRead(byte[] to, int offset, int length) throws ErrnoException {
        if (hasCallErrors()) {
            sockets.context.calls().receives(readable() > 0);
        }
        if (!sockets.context.calls().failsAnyCall() || announced == 0 && !hasReadEnd && !inputClosed) {
            injectIfDue(SystemCall.RECEIVE, "from");
        }
        int n;
        try {
            n = read(to, offset, length);
        } catch (ErrnoException broken) {
            calls().reportsEnd();
            throw broken;
        }
        announced -= Math.clamp(n, 0, announced);
        hasReadEnd |= n < 0;
        if (n > 0) {
            calls().read(to, offset, n);
        } else if (n < 0) {
            sockets.context.calls().meetsEnd(this);
            calls().reportsEnd();
        }
        sockets.arm();
        return n == 0 && inputClosed ? -1 : n;
    }

    private int read(byte[] to, int offset, int length) throws ErrnoException {
        if (gateway instanceof FaultyPeer && gateway.available() < announced) {
            return connected().read(sockets.now(), to, offset, Math.min(length, announced));
        }
        return gateway == null ? connected().read(sockets.now(), to, offset, length) : gateway.read(to, offset, length);
    }

    @Override
    public int tryWrite(byte[] from, int offset, int length) throws ErrnoException {
        Optional<ErrorReply> error = calls().beforeWrite(from, offset, length);
        if (error.isPresent()) {
            gateway = new FailingGateway(sockets.context, connected(), error.get(), () -> watcher.ready(READ));
        }
        if (deferred != null && error.filter(ErrorReply::isRejection).isPresent()) {
            deferred.reject();
        } else if (deferred != null) {
            deferred.release(sockets.now());
        }
        if (closed) {
            throw new ErrnoException(Errno.EPIPE); // Another thread has closed it while a fault was injected.
        }
        injectIfDue(SystemCall.SEND, "to");
        byte[] bytes = calls().filtered(from, offset, length);
        int n = gateway == null ? connected().write(sockets.now(), bytes, offset, length)
                : gateway.write(bytes, offset, length);
        sockets.arm();
        return n;
    }

    /** What has not been read is at its end; the peer is not told. */
    @Override
    public void shutdownInput() {
        inputClosed = true;
        watcher.ready(READ);
    }

    @Override
    public void shutdownOutput() {
        connected().shutdownOutput(sockets.now());
        sockets.arm();
    }

    /** Lets go of its port or its connection: with RST if something was not read or linger is 0, else with FIN. */
    @Override
    public void close() {
        processEnded(sockets.now());
        sockets.closed(process, this);
        sockets.arm();
    }

    @Override
    public void processEnded(long now) {
        closed = true;
        if (listener != null) {
            listener.close(now);
        } else if (binding != null) {
            binding.release();
        }
        if (deferred != null) {
            deferred.close(now);
        }
        if (endpoint != null && options.linger() == 0) {
            endpoint.abort(now);
        } else if (endpoint != null) {
            endpoint.close(now);
        }
    }

    @Override
    public void setOption(SocketOption<?> option, Object value) throws SocketException {
        options.set(option, value);
        adjust();
    }

    /** The options have changed. */
    void adjust() {
        if (listener != null) {
            listener.settings(options.settings());
        }
        if (endpoint != null) {
            endpoint.settings(sockets.now(), options.settings());
            sockets.arm();
        }
    }

    @Override
    public InetSocketAddress localAddress() {
        if (endpoint != null) {
            return endpoint.local();
        }
        return binding == null ? UNBOUND : binding.address();
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return connected().remote();
    }

    @Override
    public int ready(long now, int interest) {
        Pollable asked = endpoint != null ? endpoint : listener;
        if (asked == null) {
            return interest & WRITE | HANG_UP;
        }
        int ready = asked.ready(now, interest);
        return (gateway == null ? ready : gateway.ready(ready, interest)) | (inputClosed ? interest & READ : 0);
    }

    @Override
    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
        if (endpoint != null) {
            endpoint.watch(newWatcher);
        }
        if (listener != null) {
            listener.watch(newWatcher);
        }
    }

    @Override
    public String describe(long now) {
        if (listener != null) {
            return "tcp " + text(listener.address()) + " listening, " + listener.waiting()
                    + " connections not yet accepted";
        }
        if (endpoint != null) {
            return "tcp " + text(endpoint.local()) + " to " + text(endpoint.remote()) + ", " + endpoint.describe(now);
        }
        return "tcp " + text(localAddress());
    }

    @Override
    public Reason reason(int events) {
        if (listener != null) {
            return new Reason("a client to connect to port " + listener.address().getPort(), true);
        }
        if (endpoint == null) {
            return Reason.UNKNOWN;
        }
        String peer = sockets.name(endpoint.remote());
        return endpoint.isConnecting() ? new Reason("a connection to " + peer, false)
                : (events & READ) != 0 ? new Reason("bytes from " + peer, accepted)
                        : new Reason(peer + " to read, as the send buffer is full", false);
    }

    /** An address with its port. */
    static String text(InetSocketAddress address) {
        return address.getAddress().getHostAddress() + ":" + address.getPort();
    }

    private HostStack host() {
        return sockets.host(process.host());
    }
}
