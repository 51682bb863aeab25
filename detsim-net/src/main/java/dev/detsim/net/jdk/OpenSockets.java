package dev.detsim.net.jdk;

import dev.detsim.core.driver.Calls;
import dev.detsim.core.driver.DriverContext;
import dev.detsim.core.driver.FileTable;
import dev.detsim.core.driver.Host;
import dev.detsim.core.driver.Owner;
import dev.detsim.core.driver.Reason;
import dev.detsim.core.time.TimerEntry;
import dev.detsim.core.trace.CallError;
import dev.detsim.core.trace.CallPart;
import dev.detsim.core.trace.Operation;
import dev.detsim.core.trace.SystemCall;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.ErrnoException;
import dev.detsim.net.model.HostStack;
import dev.detsim.net.model.Network;
import dev.detsim.net.model.rule.Journey;
import dev.detsim.net.model.tcp.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Brings the network of the model into a world: one timer for what the network does by itself, and for each process the sockets
 * that its kernel closes when it ends.
 */
public final class OpenSockets {
    /** Sockets of a process in a report. */
    private static final int SHOWN = 20;
    /**
     * How long a thread is in the kernel to send a datagram, in nanoseconds (Linux 6.18, over loopback: 7 µs). Without that, the clock
     * stands still while somebody sends without end.
     */
    private static final LongSupplier SENDING = () -> 5_000;
    final DriverContext context;
    /** The location of the application's latest call to a stub, by the two ports of its connection. */
    final Map<List<Integer>, String> stubCallers = new HashMap<>(); // never iterated

    private final Network network;
    private final KernelTimers timers;
    /** The sockets of each process, with the numbers of their descriptors. */
    private final Map<Owner, Map<OpenSocket, Integer>> open = new IdentityHashMap<>();
    private final CalledServers servers = new CalledServers(this);
    /** Made when it is needed first, then moved. */
    private @Nullable TimerEntry timer;
    private long armed = Long.MAX_VALUE;
    /** The connection whose writer waits while a fault is injected. */
    private @Nullable Endpoint current;
    /** A field, so that a write allocates nothing. */
    private final Supplier<String> request = () -> "request from " + process().host().name();
    private final Supplier<String> reply = () -> "reply from " + process().host().name();

    /** Those of all hosts in {@code context}'s world. */
    public OpenSockets(DriverContext context, Network network) {
        this.context = context;
        this.network = network;
        timers = new KernelTimers(context);
    }

    /** Closes everything that {@code process} has open. */
    public void processEnded(Owner process) {
        Map<OpenSocket, Integer> sockets = open.remove(process);
        if (sockets != null) {
            sockets.keySet().forEach(socket -> socket.processEnded(now()));
            arm();
        }
    }

    /** A datagram was sent. */
    void sent() {
        arm();
        context.work(SENDING);
    }

    /** Has the timer run at the network's next moment. To be called after everything that may have moved it. */
    public void arm() {
        long next = network.queue().next();
        if (next == armed) {
            return;
        }
        armed = next;
        if (timer == null) {
            timer = context.after(Math.max(0, next - now()), this::tick);
        } else if (next == Long.MAX_VALUE) {
            timer.cancel();
        } else {
            timer.moveTo(Math.max(next, now()));
        }
    }

    /** Whether the sockets of this world buffer less than usual. */
    boolean isShortOfMemory() {
        return network.isShortOfMemory();
    }

    /** The servers that were called. */
    CalledServers servers() {
        return servers;
    }

    /** The servers that were called and have never been in the world. */
    public List<String> missing() {
        return servers.missing().stream().filter(name -> context.hostNamed(name) == null).toList();
    }

    long now() {
        return context.now();
    }

    /** The timers under calls that wait for a socket. */
    KernelTimers timers() {
        return timers;
    }

    /** A scheduling point, to be passed before each effect. */
    void point() {
        point(SystemCall.OTHER_NETWORK);
    }

    /** Does the same for a particular call. */
    void point(SystemCall call) {
        context.point(call, () -> "");
    }

    /** Does the same before a TCP connection is opened. Only one to another host can get the errors of the network. */
    void pointBeforeConnect(InetAddress address) {
        point(isOwn(address) ? SystemCall.OTHER_NETWORK : SystemCall.CONNECT);
    }

    /** Returns whether an address is one of the calling process's host. */
    boolean isOwn(InetAddress address) {
        return address.isLoopbackAddress() || address.isAnyLocalAddress() || address.equals(process().host().address());
    }

    /** Returns the error that a fault gives to the running thread's call. {@code peer} describes the other side. */
    Optional<CallError> errorOf(SystemCall call, String name, Calls.Peer peer) {
        return context.calls().errorOfSocket(call, name, peer);
    }

    /** Passes the operations of both ends before a process writes to a connection. */
    void sending(Host own, @Nullable Host peer, Endpoint end, boolean isServer, CallPart part, String location) {
        current = end;
        try {
            context.calls().writes(part, location);
            context.operation(own, Operation.SEND, () -> "send");
            if (peer != null && peer.number() != own.number()) {
                current = end;
                context.calls().writes(part, location);
                context.operation(peer, Operation.REPLY, isServer ? reply : request);
            }
        } finally {
            current = null;
        }
    }

    /** Returns the connection whose writer waits while a fault is injected. */
    public Optional<Endpoint> current() {
        return Optional.ofNullable(current);
    }

    /** What a call of the running thread returns that reads or writes. Who floods a network with datagrams never waits for it. */
    long moved(OpenFile through, long n) {
        if (n > 0 && !(through instanceof UdpSocket)) {
            context.moved();
        }
        return n;
    }

    /** Threads that will wait for what {@code reason} says. */
    Waiters newWaiters(Supplier<Reason> reason) {
        return new Waiters(context, timers, reason);
    }

    /** An address in words: the name of its host, if there is one, and the port. */
    String name(InetSocketAddress address) {
        Host host = hostAt(address.getAddress());
        return (host == null ? address.getAddress().getHostAddress() : host.name()) + ":" + address.getPort();
    }

    /** The process that calls. */
    Owner process() {
        return context.process();
    }

    /** Fails if the calling process has as many files open as it may. */
    void ensureRoom() throws ErrnoException {
        if (!process().files().hasRoom()) {
            throw new ErrnoException(Errno.EMFILE);
        }
    }

    void opened(Owner process, OpenSocket socket) {
        context.calls().opened(socket, Calls.SOCKET);
        open.computeIfAbsent(process, _ -> new LinkedHashMap<>()).put(socket, process.files().opened(FileTable.SOCKET));
    }

    void closed(Owner process, OpenSocket socket) {
        context.calls().closed(socket);
        Map<OpenSocket, Integer> sockets = open.get(process);
        Integer number = sockets == null ? null : sockets.remove(socket);
        if (number != null) {
            process.files().closed(number);
        }
    }

    /** The network stack of a host. */
    public HostStack host(Host host) {
        return network.host(host.number(), Addresses.bare(host.address()));
    }

    /** Gives a host another address. */
    public void address(Host host, @Nullable String literal) {
        InetAddress address = literal == null ? null : HostNames.parsed(literal);
        if (address == null || hostAt(address) != null) {
            throw new IllegalArgumentException("address [" + literal + "] of node [" + host.name()
                    + "]: expected an unused IP address, such as 10.0.0.7 or fd00::7");
        }
        Host.refuseShared(address, host.name());
        network.address(host(host), address);
    }

    /** The host that has an address, or null. */
    @Nullable
    Host hostAt(InetAddress address) {
        Host first = context.hostAt(address);
        HostStack other = first == null ? network.hostAt(address) : null;
        return other == null ? first : context.hosts().get(other.number());
    }

    /** Returns where a TCP connection goes. From the test, a loopback address leads to a container's port unless the test listens there itself. */
    InetAddress destination(InetAddress address, int port) {
        Host own = process().host();
        return own.number() != 0 || !address.isLoopbackAddress() || servers.hasListened(own, port) ? address
                : context.publishedPorts().hostOf(port).map(Host::address).orElse(address);
    }

    /** Makes sure that the network knows the host at {@code address}, if there is one. */
    void meet(InetAddress address) {
        Host host = network.knows(address) ? null : context.hostAt(address);
        if (host != null) {
            host(host);
        }
    }

    private void tick() {
        armed = Long.MAX_VALUE;
        network.queue().run(now());
        arm();
    }

    /**
     * Has RST arrive at the ends of connections for which {@code picked} says so of what they get; how many there were. {@code halfOpen}
     * includes the ends that still wait for the last packet of the handshake.
     */
    public int reset(Predicate<Journey> picked, boolean halfOpen) {
        List<Endpoint> ends = inOrder().flatMap(each -> each.getValue().stream()).flatMap(OpenSocket::connections)
                .flatMap(end -> halfOpen ? Stream.concat(Stream.of(end), end.halfOpenPeer().stream()) : Stream.of(end))
                .filter(end -> end.gets(now(), picked)).toList();
        ends.forEach(Endpoint::reset);
        arm();
        return ends.size();
    }

    /** Notes that the calling process, which runs on {@code host}, listens on a port. */
    void listens(Host host, int port) {
        context.listens();
        servers.listen(host, port);
    }

    /** Returns the ends of the working connections that carry {@code picked} packets. */
    public List<Endpoint> carrying(Predicate<Journey> picked) {
        return inOrder().flatMap(each -> each.getValue().stream()).flatMap(OpenSocket::connections)
                .filter(end -> end.carries(now(), picked)).toList();
    }

    /** Returns whether a connection within a host carries {@code picked} packets. */
    public boolean carriesWithinHost(Predicate<Journey> picked) {
        return inOrder().flatMap(each -> each.getValue().stream()).flatMap(OpenSocket::connections)
                .anyMatch(end -> end.sendsWithinHost(now(), picked));
    }

    /** Returns whether a host has ever listened on a TCP port. */
    public boolean hasListened(Host host, int port) {
        return servers.hasListened(host, port);
    }

    /** Returns whether any host has ever listened on a TCP port. */
    public boolean hasListeners() {
        return servers.hasListeners();
    }

    /** Returns the open ends of {@linkplain Endpoint#isBroken broken} connections. */
    public List<Endpoint> broken() {
        return inOrder().flatMap(each -> each.getValue().stream()).flatMap(OpenSocket::connections)
                .filter(Endpoint::isBroken).toList();
    }

    private Stream<Map.Entry<Owner, Set<OpenSocket>>> inOrder() {
        return open.entrySet().stream().map(each -> Map.entry(each.getKey(), each.getValue().keySet()))
                .sorted(Comparator.comparing(each -> each.getKey().host().number()));
    }

    /** Returns the TCP ports on which a process listens. */
    public Set<Integer> listeningPorts(Owner process) {
        return open.getOrDefault(process, Map.of()).keySet().stream()
                .flatMap(socket -> socket instanceof TcpSocket tcp ? tcp.listeningPort().stream() : Stream.empty())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** All open sockets by process, a line each; as many of each process as people read. */
    public String netstat() {
        StringBuilder text = new StringBuilder();
        inOrder().filter(each -> !each.getValue().isEmpty())
                .forEach(each -> describe(each.getKey(), each.getValue(), text));
        return text.toString();
    }

    /** What has arrived at TCP connections and was not read. */
    public List<String> unread() {
        return inOrder().flatMap(each -> each.getValue().stream().flatMap(OpenSocket::connections)
                .filter(end -> end.available() > 0).map(end -> "%s has not read %,d byte%s from %s".formatted(
                        each.getKey().host().name(), end.available(), end.available() == 1 ? "" : "s",
                        name(end.remote()))))
                .toList();
    }

    private void describe(Owner process, Set<OpenSocket> sockets, StringBuilder text) {
        text.append("sockets of ").append(process.host().name()).append('\n');
        sockets.stream().limit(SHOWN)
                .forEach(socket -> text.append("    ").append(socket.describe(now())).append('\n'));
        if (sockets.size() > SHOWN) {
            text.append("    and ").append(sockets.size() - SHOWN).append(" more\n");
        }
    }

    /** What a process has open and its kernel closes. */
    interface OpenSocket {
        /** What it is, where, and what waits in it, in one line. */
        String describe(long now);

        /** The ends of TCP connections that it has. */
        default Stream<Endpoint> connections() {
            return Stream.empty();
        }

        /** Closes it without a word to the process. */
        void processEnded(long now);
    }
}
