package dev.detsim.net.jdk;

import dev.detsim.core.driver.Owner;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.udp.Datagram;
import dev.detsim.net.model.udp.DatagramEndpoint;
import dev.detsim.net.model.udp.Groups;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketOption;
import java.net.StandardSocketOptions;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A UDP socket as its kernel holds it. The JDK binds one before it does anything else with it. */
final class UdpSocket implements InetSocket {
    /** The number of the interface to others. */
    private static final int ETHERNET = 2;
    private final OpenSockets sockets;
    private final Owner process;
    private final boolean isDualStack;
    private final TcpOptions options = TcpOptions.ofDatagrams();
    private Watcher watcher = Watcher.NONE;
    private final Groups groups = new Groups();
    private int multicastInterface;
    private @Nullable DatagramEndpoint endpoint;
    /** The error of each attempt to send or connect over IPv4; null for none. */
    private @Nullable Errno sendError;

    /** A new socket of the calling process; {@code isDualStack} if it is one of IPv6, which also speaks IPv4. */
    UdpSocket(OpenSockets sockets, boolean isDualStack) {
        this.isDualStack = isDualStack;
        this.sockets = sockets;
        process = sockets.process();
        sockets.opened(process, this);
    }

    private DatagramEndpoint bound() {
        return Check.present(endpoint, "the JDK binds a datagram socket first");
    }

    @Override
    public void bind(InetAddress address, int port) throws SocketException, ErrnoException {
        if (address instanceof Inet6Address group && (group.isMCLinkLocal() || group.isMCNodeLocal())
                && group.getScopeId() == 0) {
            throw new ErrnoException(Errno.EINVAL); // Such a group exists once on each interface.
        }
        if (!isDualStack && (address.getAddress()[0] & 0x7f) == 0x7f && address.getAddress()[3] == -1) {
            throw new ErrnoException(Errno.EADDRNOTAVAIL); // The JDK's native code refuses 127.x.x.255 and 255.x.x.255.
        }
        HostStack host = sockets.host(process.host());
        InetSocketAddress local = new InetSocketAddress(Addresses.reachable(address), port);
        endpoint = DatagramEndpoint.open(
                host.bindDatagrams(sockets.now(), local, options.reuseAddress(), options.reusePort()),
                options.get(StandardSocketOptions.SO_RCVBUF), groups);
        endpoint.watch(watcher);
        if (isDualStack && !(address instanceof Inet6Address) && host.isShared(address)) {
            boolean isOfSubnet = !address.isMulticastAddress() && address.getAddress()[0] != -1;
            sendError = isOfSubnet ? Errno.ENETUNREACH : Errno.EINVAL;
        }
    }

    /**
     * A socket that is bound to a group or a broadcast address sends from an address of its host. However, Linux makes a bound IPv4 address the
     * source of a dual-stack socket, and then finds no route.
     */
    private void checkSource(InetAddress target) throws ErrnoException {
        if (sendError != null) {
            throw new ErrnoException(target instanceof Inet6Address ? Errno.EAFNOSUPPORT : sendError);
        }
    }

    @Override
    public void connect(InetAddress address, int port) throws SocketException, ErrnoException {
        checkSource(address);
        sockets.meet(address);
        bound().connect(new InetSocketAddress(Addresses.reachable(address), port));
    }

    /** Takes everybody's datagrams again. */
    void disconnect() {
        bound().connect(null);
    }

    /** Sends one datagram. */
    void send(InetAddress address, int port, byte[] bytes) throws SocketException, ErrnoException {
        InetSocketAddress again = bound().lastTarget(address, port);
        if (again != null) {
            bound().send(sockets.now(), again, bytes);
            sockets.sent();
            return;
        }
        sockets.meet(address);
        send(new InetSocketAddress(Addresses.reachable(address), port), bytes);
    }

    private void send(InetSocketAddress target, byte[] bytes) throws ErrnoException {
        checkSource(target.getAddress());
        if (target.getAddress().isMulticastAddress()) {
            bound().multicast(sockets.now(), target, bytes, multicastInterface == 0 ? ETHERNET : multicastInterface,
                    options.get(StandardSocketOptions.IP_MULTICAST_LOOP),
                    options.get(StandardSocketOptions.IP_MULTICAST_TTL));
        } else if (bound().host().isBroadcast(target.getAddress())) {
            if (!options.get(StandardSocketOptions.SO_BROADCAST)) {
                throw new ErrnoException(Errno.EACCES);
            }
            bound().broadcast(sockets.now(), target, bytes);
        } else {
            bound().send(sockets.now(), target, bytes);
        }
        sockets.sent();
    }

    /** The interface over which it sends to groups; 0 leaves that to the kernel. */
    int multicastInterface() {
        return multicastInterface;
    }

    void multicastInterface(int index) {
        multicastInterface = index;
    }

    /** The groups that it has joined. */
    Groups groups() {
        return groups;
    }

    /** The datagram that arrived first, or null. */
    @Nullable
    Datagram receive() throws ErrnoException {
        return bound().receive();
    }

    /** Of a connected socket: one datagram, of which what does not fit is lost. An empty one looks like the end. */
    @Override
    public int tryRead(byte[] to, int offset, int length) throws ErrnoException {
        Datagram next = receive();
        if (next == null) {
            return 0;
        }
        int n = Math.min(length, next.bytes().length);
        System.arraycopy(next.bytes(), 0, to, offset, n);
        return n == 0 ? -1 : n;
    }

    /** Of a connected socket: sends one datagram. */
    @Override
    public int tryWrite(byte[] from, int offset, int length) throws ErrnoException {
        send(remoteAddress(), Arrays.copyOfRange(from, offset, offset + length));
        return length;
    }

    @Override
    public InetSocketAddress localAddress() {
        try {
            return bound().local();
        } catch (ErrnoException e) {
            throw new IllegalStateException("a bug in the simulated network: a connected socket has an address", e);
        }
    }

    @Override
    public InetSocketAddress remoteAddress() {
        return Check.present(bound().peer(), "only a connected socket has a peer");
    }

    @Override
    public TcpOptions options() {
        return options;
    }

    @Override
    public void setOption(SocketOption<?> option, Object value) throws SocketException {
        options.set(option, value);
    }

    @Override
    public int ready(long now, int interest) {
        return endpoint == null ? interest & WRITE : endpoint.ready(now, interest);
    }

    @Override
    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
        if (endpoint != null) {
            endpoint.watch(newWatcher);
        }
    }

    @Override
    public String describe(long now) {
        return endpoint == null ? "udp"
                : "udp " + TcpSocket.text(localAddress()) + ", " + endpoint.waiting()
                        + " datagrams unread";
    }

    @Override
    public void close() {
        processEnded(sockets.now());
        sockets.closed(process, this);
    }

    @Override
    public void processEnded(long now) {
        if (endpoint != null) {
            endpoint.close();
        }
    }
}
