package dev.detsim.net.model;

import dev.detsim.core.random.Draws;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The ports of one protocol at one host, and the sockets that have them. */
final class Ports {
    /** {@code net.ipv4.ip_local_port_range}. */
    private static final int FIRST_EPHEMERAL = 32768;
    private static final int LAST_EPHEMERAL = 60999;
    // Looked up by port, never iterated.
    private final Map<Integer, List<Binding>> taken = new HashMap<>();
    private final HostStack host;
    private final boolean shared;
    private int next = FIRST_EPHEMERAL;
    private int changes;

    /** If {@code shared}, several sockets may receive at a port, and the newest gets all, as with UDP. */
    Ports(HostStack host, boolean shared) {
        this.host = host;
        this.shared = shared;
    }

    boolean areShared() {
        return shared;
    }

    HostStack host() {
        return host;
    }

    /** Takes the port of {@code address}, or an ephemeral one for port 0; EADDRINUSE if it cannot be had. */
    Binding bind(long now, InetSocketAddress address, boolean reuseAddress, boolean reusePort) throws ErrnoException {
        int port = address.getPort() == 0 ? ephemeral(now, _ -> true) : address.getPort();
        forget(now, port);
        Binding binding =
                new Binding(this, new InetSocketAddress(address.getAddress(), port), reuseAddress, reusePort);
        refuseConflicts(binding);
        return add(binding);
    }

    /** Takes an ephemeral port for a connection from {@code local} to {@code remote}; EADDRINUSE if there is none. */
    Binding connect(long now, InetAddress local, InetSocketAddress remote) throws ErrnoException {
        int port = ephemeral(now, other -> other.hinders(now, remote));
        return add(new Binding(this, new InetSocketAddress(local, port), remote));
    }

    private Binding add(Binding binding) {
        List<Binding> others = taken.computeIfAbsent(binding.address().getPort(), _ -> new ArrayList<>(1));
        others.add(shared ? 0 : others.size(), binding);
        changes++;
        return binding;
    }

    void refuseConflicts(Binding binding) throws ErrnoException {
        for (Binding other : at(binding.address().getPort())) {
            if (other != binding && binding.conflictsWith(other)) {
                throw new ErrnoException(Errno.EADDRINUSE);
            }
        }
    }

    /** Grows with each change of who has which port. */
    int changes() {
        return changes;
    }

    /** Who listens at a port has changed. */
    void changed() {
        changes++;
    }

    void remove(Binding binding) {
        changes++;
        List<Binding> others = taken.get(binding.address().getPort());
        if (others != null && others.remove(binding) && others.isEmpty()) {
            taken.remove(binding.address().getPort());
        }
    }

    /** Who listens at {@code target}: one bound to just this address before one bound to all; or null. */
    @Nullable
    Pollable listenerAt(InetSocketAddress target) {
        Pollable wildcard = null;
        for (Binding each : at(target.getPort())) {
            InetAddress ip = each.address().getAddress();
            if (each.listener() != null && ip.equals(target.getAddress())) {
                return each.listener();
            }
            wildcard = wildcard == null && ip.isAnyLocalAddress() ? each.listener() : wildcard;
        }
        return wildcard;
    }

    /** Returns the listener for a connection from a port. As in Linux, a hash spreads them over the sockets that share theirs with SO_REUSEPORT. */
    @Nullable
    Pollable listenerAt(InetSocketAddress target, InetSocketAddress source) {
        Pollable first = listenerAt(target);
        List<Binding> all = at(target.getPort());
        if (first == null || all.size() == 1) {
            return first;
        }
        InetSocketAddress bound =
                all.stream().filter(each -> each.listener() == first).findFirst().orElseThrow().address();
        List<Binding> sharing =
                all.stream().filter(each -> each.listener() != null && each.address().equals(bound)).toList();
        long hash = Draws.mix((long) Arrays.hashCode(source.getAddress().getAddress()) << 16 | source.getPort());
        return sharing.get(Math.floorMod(hash, sharing.size())).listener();
    }

    /** Who gets what is sent to many at a port: those bound to all addresses, or to just this one. */
    List<Pollable> listenersAt(InetSocketAddress target) {
        return at(target.getPort()).stream()
                .filter(each -> each.address().getAddress().isAnyLocalAddress()
                        || each.address().getAddress().equals(target.getAddress()))
                .map(Binding::listener).filter(Objects::nonNull).toList();
    }

    private List<Binding> at(int port) {
        return taken.getOrDefault(port, List.of());
    }

    /** No timer ends TIME_WAIT: whoever wants a port looks whether it is over. */
    private void forget(long now, int port) {
        List<Binding> holders = taken.get(port);
        if (holders != null && holders.removeIf(holder -> holder.isOver(now)) && holders.isEmpty()) {
            taken.remove(port);
        }
    }

    /** The next port in the order of numbers that nobody {@code hinders} from taking, so that one comes back as late as possible. */
    private int ephemeral(long now, Predicate<Binding> hinders) throws ErrnoException {
        for (int tries = FIRST_EPHEMERAL; tries <= LAST_EPHEMERAL; tries++) {
            int port = next;
            next = port == LAST_EPHEMERAL ? FIRST_EPHEMERAL : port + 1;
            forget(now, port);
            if (at(port).stream().noneMatch(hinders)) {
                return port;
            }
        }
        throw new ErrnoException(Errno.EADDRINUSE);
    }
}
