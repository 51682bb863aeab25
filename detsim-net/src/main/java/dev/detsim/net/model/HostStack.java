package dev.detsim.net.model;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The network stack of a host: its address and its ports. */
public final class HostStack {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");
    private final Network network;
    private final int number;
    private final InetAddress address;
    private final Ports tcp = new Ports(this, false);
    private final Ports udp = new Ports(this, true);
    private final List<InetAddress> addresses = new ArrayList<>(1);
    private boolean off;
    private int boots;

    HostStack(Network network, int number, InetAddress address) {
        this.network = network;
        this.number = number;
        this.address = address;
        addresses.add(address);
    }

    /** The network that it is part of. */
    public Network network() {
        return network;
    }

    /** The number of the host in its world. */
    public int number() {
        return number;
    }

    /** It has lost its power: from now on it is silent, and has forgotten its connections when it comes back. */
    public void powerOff() {
        off = true;
        boots++;
    }

    /** It has power again. */
    public void powerOn() {
        off = false;
    }

    boolean isOff() {
        return off;
    }

    /** How often it has lost its power: what belongs to an earlier time is forgotten. */
    public int boots() {
        return boots;
    }

    /** Its addresses, beside loopback: IPv4 first. */
    public List<InetAddress> addresses() {
        return List.copyOf(addresses);
    }

    void add(InetAddress another) {
        addresses.add(another);
        addresses.sort(Comparator.comparing(each -> each.getAddress().length));
    }

    /** Takes a TCP port; 0 for an ephemeral one. */
    public Binding bind(long now, InetSocketAddress local, boolean reuseAddress, boolean reusePort)
            throws ErrnoException {
        if (local.getAddress().isMulticastAddress() && local.getAddress().getAddress().length != 4) {
            throw new ErrnoException(Errno.EINVAL);
        }
        refuseForeign(local);
        return tcp.bind(now, local, reuseAddress, reusePort);
    }

    /** Takes a UDP port; 0 for an ephemeral one. */
    public Binding bindDatagrams(long now, InetSocketAddress local, boolean reuseAddress, boolean reusePort)
            throws ErrnoException {
        refuseForeign(local);
        return udp.bind(now, local, reuseAddress, reusePort);
    }

    private void refuseForeign(InetSocketAddress local) throws ErrnoException {
        if (!local.getAddress().isAnyLocalAddress() && !isOwn(local.getAddress()) && !isShared(local.getAddress())) {
            throw new ErrnoException(Errno.EADDRNOTAVAIL);
        }
    }

    /** Takes an ephemeral TCP port for a connection to {@code remote}; EADDRNOTAVAIL if none is left. */
    public Binding bindFor(long now, InetSocketAddress remote) throws ErrnoException {
        InetAddress local = towards(remote);
        try {
            return tcp.connect(now, local, remote);
        } catch (ErrnoException e) {
            throw new ErrnoException(Errno.EADDRNOTAVAIL);
        }
    }

    /** The address with which a socket that is bound to {@code bound} speaks to {@code remote}. */
    public InetAddress source(InetAddress bound, InetSocketAddress remote) throws ErrnoException {
        if (bound.isAnyLocalAddress()) {
            return towards(remote);
        }
        if (bound.getClass() != remote.getAddress().getClass()) {
            throw new ErrnoException(bound.getAddress().length == 4 ? Errno.EAFNOSUPPORT : Errno.ENETUNREACH);
        }
        if (isShared(bound)) {
            return towards(remote);
        }
        if (bound.isLoopbackAddress() && !isOwn(remote.getAddress())) {
            throw new ErrnoException(Errno.EINVAL);
        }
        return bound;
    }

    private InetAddress towards(InetSocketAddress remote) throws ErrnoException {
        InetAddress target = remote.getAddress();
        if (isOwn(target)) {
            return target.isLoopbackAddress() && isBroadcast(target) ? LOOPBACK : target;
        }
        for (InetAddress each : addresses) {
            if (each.getClass() == target.getClass()) {
                return each;
            }
        }
        throw new ErrnoException(Errno.ENETUNREACH);
    }

    /** The host that this one reaches at an address: perhaps itself, or null if nobody has it. */
    public @Nullable HostStack hostAt(InetAddress target) {
        return isOwn(target) ? this : network.hostAt(target);
    }

    /** The socket that listens at a TCP address: one bound to just this address before one bound to all; or null. */
    public @Nullable Pollable listenerAt(InetSocketAddress target, InetSocketAddress source) {
        return tcp.listenerAt(target, source);
    }

    /** The socket that gets datagrams for a UDP address, or null. */
    public @Nullable Pollable datagramsAt(InetSocketAddress target) {
        return udp.listenerAt(target);
    }

    /** Grows with each change of who gets datagrams. */
    public int datagramChanges() {
        return udp.changes();
    }

    /** The sockets that get datagrams for a group or a broadcast address. */
    public List<Pollable> allDatagramsAt(InetSocketAddress target) {
        return udp.listenersAt(target);
    }

    /** Whether an address stands for all hosts on the Ethernet, or on the loopback network. */
    public boolean isBroadcast(InetAddress target) {
        byte[] bytes = target.getAddress();
        return bytes.length == 4 && bytes[1] == -1 && bytes[2] == -1 && bytes[3] == -1
                && (bytes[0] == -1 || target.isLoopbackAddress() || isNear(target));
    }

    /** Returns whether an address is that of a group or a broadcast. A socket that is bound to one receives only what is sent there. */
    public boolean isShared(InetAddress target) {
        return target.isMulticastAddress() || isBroadcast(target);
    }

    /** Whether an address is on the same Ethernet, where ARP looks for it: the first byte names the network. */
    boolean isNear(InetAddress target) {
        return addresses.stream().anyMatch(
                each -> each.getClass() == target.getClass() && each.getAddress()[0] == target.getAddress()[0]);
    }

    private boolean isOwn(InetAddress target) {
        return target.equals(address) || target.isLoopbackAddress()
                || addresses.size() > 1 && addresses.contains(target);
    }
}
