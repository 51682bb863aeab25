package dev.detsim.net.model.udp;

import dev.detsim.net.model.Binding;
import dev.detsim.net.model.Check;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Link;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.Pollable;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A UDP socket that holds a port (udp(7)): it sends without knowing what becomes of it, and keeps what has arrived until it is
 * received or there is no room for more.
 */
public final class DatagramEndpoint implements Pollable {
    /** The largest payload of an IPv4 packet. */
    public static final int LARGEST = 65507;
    private static final byte[] NOTHING = {};
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private final Binding binding;
    private final HostStack host;
    private final Network network;
    private final long id;
    private final Deque<Datagram> arrived = new ArrayDeque<>();
    private final Groups groups;
    private final int capacity;
    private int used;
    private @Nullable InetSocketAddress peer;
    private @Nullable Route route;
    private @Nullable Errno error;
    private Watcher watcher = Watcher.NONE;

    private DatagramEndpoint(Binding binding, int receiveBuffer, Groups groups) {
        this.binding = binding;
        host = binding.host();
        network = host.network();
        id = network.nextConnection();
        this.groups = groups;
        capacity = 2 * receiveBuffer;
    }

    /** Receives what is sent to a port that was taken, and to groups. */
    public static DatagramEndpoint open(Binding binding, int receiveBuffer, Groups groups) throws ErrnoException {
        DatagramEndpoint opened = new DatagramEndpoint(binding, receiveBuffer, groups);
        binding.listen(opened);
        return opened;
    }

    /** From now on only datagrams from {@code newPeer} are taken, and a closed port there is reported; null for everybody's. */
    public void connect(@Nullable InetSocketAddress newPeer) {
        peer = newPeer;
        error = null;
    }

    /** Whom it is connected to, or null. */
    public @Nullable InetSocketAddress peer() {
        return peer;
    }

    /** The address that others see, as far as it is known. */
    public InetSocketAddress local() throws ErrnoException {
        return peer == null || host.isShared(binding.address().getAddress()) ? binding.address() : source(peer);
    }

    private InetSocketAddress source(InetSocketAddress target) throws ErrnoException {
        InetSocketAddress bound = binding.address();
        return new InetSocketAddress(host.source(bound.getAddress(), target), bound.getPort());
    }

    /** Sends a datagram on its way; throws what became of an earlier one, if that is known. */
    public void send(long now, InetSocketAddress target, byte[] bytes) throws ErrnoException {
        raise();
        if (bytes.length > LARGEST) {
            throw new ErrnoException(Errno.EMSGSIZE);
        }
        Route way = route != null && route.receiver != null && route.target.equals(target) ? route : routeTo(target);
        way.link.send(now, bytes, way);
    }

    /** Sends a datagram to all sockets of all hosts that receive broadcasts at a port. */
    public void broadcast(long now, InetSocketAddress target, byte[] bytes) throws ErrnoException {
        raise();
        InetSocketAddress from = source(target);
        for (HostStack each : target.getAddress().isLoopbackAddress() ? List.of(host) : List.copyOf(network.hosts())) {
            sendToAll(now, new Datagram(from, bytes), each, target, _ -> true);
        }
    }

    /** Sends a datagram to the members of a group, over an interface; on this host only over loopback, or if asked to {@code loop}. */
    public void multicast(long now, InetSocketAddress group, byte[] bytes, int index, boolean loop, int ttl)
            throws ErrnoException {
        raise();
        boolean inside = index == Groups.LOOPBACK;
        InetSocketAddress from = inside ? new InetSocketAddress(LOOPBACK, binding.address().getPort()) : source(group);
        for (HostStack each : List.copyOf(network.hosts())) {
            if (each == host ? inside || loop : !inside && ttl > 0) {
                sendToAll(now, new Datagram(from, bytes), each, group,
                        member -> member.groups.take(group.getAddress(), index, from.getAddress()));
            }
        }
    }

    private void sendToAll(long now, Datagram datagram, HostStack receiver, InetSocketAddress target,
            Predicate<DatagramEndpoint> wanted) {
        network.link(host, datagram.from(), receiver, target).send(now, datagram.bytes(), (at, arrived) -> {
            for (Pollable socket : receiver.allDatagramsAt(target)) {
                if (socket instanceof DatagramEndpoint endpoint && wanted.test(endpoint)) {
                    endpoint.take(at, new Datagram(datagram.from(), arrived));
                }
            }
        });
    }

    private Route routeTo(InetSocketAddress target) throws ErrnoException {
        HostStack receiver = host.hostAt(target.getAddress());
        InetSocketAddress from = source(target);
        route = new Route(network.link(host, from, receiver, target), from, receiver, target);
        return route;
    }

    /** The way of the last datagram, which the next one will probably take, too. */
    private final class Route implements Link.Arrival {
        private final Link link;
        private final InetSocketAddress from;
        private final @Nullable HostStack receiver;
        private final InetSocketAddress target;
        private @Nullable Pollable socket;
        private int changes = -1;

        Route(Link link, InetSocketAddress from, @Nullable HostStack receiver, InetSocketAddress target) {
            this.link = link;
            this.from = from;
            this.receiver = receiver;
            this.target = target;
        }

        /** Who gets it; looked for again only if that may have changed. */
        private @Nullable Pollable socket() {
            HostStack there = Check.present(receiver, "what arrives has a receiver");
            if (changes != there.datagramChanges()) {
                changes = there.datagramChanges();
                socket = there.datagramsAt(target);
            }
            return socket;
        }

        @Override
        public void arrive(long now, byte[] bytes) {
            if (receiver != null) {
                DatagramEndpoint.this.arrive(now, new Datagram(from, bytes), this);
            }
        }
    }

    private void arrive(long now, Datagram datagram, Route way) {
        InetSocketAddress target = way.target;
        if (way.socket() instanceof DatagramEndpoint endpoint) {
            endpoint.take(now, datagram);
        } else {
            Link back = network.link(way.receiver, target, host, datagram.from());
            back.send(now, NOTHING, (_, _) -> unreachable(target));
        }
    }

    /** ICMP says that nobody has the port: only a connected socket is told. */
    private void unreachable(InetSocketAddress target) {
        if (target.equals(peer)) {
            error = Errno.ECONNREFUSED;
            watcher.ready(READ);
        }
    }

    private void take(long now, Datagram datagram) {
        if (used + datagram.cost() <= capacity && (peer == null || peer.equals(datagram.from()))) {
            network.tap().arrived(id, now, datagram.bytes().length);
            network.tap().bytes(datagram.bytes(), 0, datagram.bytes().length);
            used += datagram.cost();
            arrived.add(datagram);
            watcher.ready(READ);
        }
    }

    /** The datagram that arrived first, or null. */
    public @Nullable Datagram receive() throws ErrnoException {
        raise();
        Datagram next = arrived.poll();
        used -= next == null ? 0 : next.cost();
        return next;
    }

    /** The host that it is on. */
    public HostStack host() {
        return host;
    }

    /** Where the last datagram went if that was here; null if it went elsewhere. */
    public @Nullable InetSocketAddress lastTarget(InetAddress address, int port) {
        return route != null && route.target.getPort() == port && route.target.getAddress().equals(address)
                ? route.target
                : null;
    }

    /** How many datagrams wait to be received. */
    public int waiting() {
        return arrived.size();
    }

    private void raise() throws ErrnoException {
        Errno raised = error;
        error = null;
        if (raised != null) {
            throw new ErrnoException(raised);
        }
    }

    /** Gives its port back. */
    public void close() {
        watcher = Watcher.NONE;
        binding.release();
    }

    @Override
    public int ready(long now, int interest) {
        return interest & (arrived.isEmpty() && error == null ? WRITE : WRITE | READ);
    }

    @Override
    public void watch(Watcher newWatcher) {
        watcher = newWatcher;
    }
}
