package dev.detsim.net.model;

import dev.detsim.core.random.Draws;
import dev.detsim.core.time.EventQueue;
import dev.detsim.net.call.CallProxies;
import dev.detsim.net.model.rule.LinkRules;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The network of one world: hosts, the rules of the links between them, and what is still to happen. */
public final class Network {
    /** Linux has smaller buffers when there are many sockets or little memory ({@code net.ipv4.tcp_mem}). */
    private static final int SHORT_ONE_IN = 8;
    private final EventQueue queue = new EventQueue();
    private final Tap tap;
    private final Function<String, Draws> streams;
    private final LinkRules rules;
    private final Map<InetAddress, HostStack> hosts = new LinkedHashMap<>();
    // Looked up by both numbers, never iterated.
    private final Map<Long, Line> lines = new HashMap<>();
    private @Nullable Boolean shortOfMemory;
    private @Nullable CallProxies proxies;
    private long connections;

    /**
     * A network without hosts.
     *
     * @param streams makes the stream of random numbers for a purpose
     * @param tap     watches everything
     */
    public Network(Function<String, Draws> streams, Tap tap) {
        this.streams = streams;
        this.tap = tap;
        rules = new LinkRules(tap::effective);
    }

    /** Whether a writer has to wait much earlier than usual for a reader: drawn, so that some seeds find who relies on buffers. */
    public boolean isShortOfMemory() {
        if (shortOfMemory == null) { // Choosing it counts as an input of the program, so only a socket may ask.
            shortOfMemory = streams.apply("memory of sockets").below(SHORT_ONE_IN) == 0;
        }
        return shortOfMemory;
    }

    /** Latency and faults. */
    public LinkRules rules() {
        return rules;
    }

    /** Returns what gives connections their proxies; null if none get one. */
    public @Nullable CallProxies proxies() {
        return proxies;
    }

    /** Sets what gives connections their proxies. */
    public void proxies(CallProxies value) {
        proxies = value;
    }

    /** What is still to happen. */
    public EventQueue queue() {
        return queue;
    }

    /** Watches everything. */
    public Tap tap() {
        return tap;
    }

    /** The host with this number; a new one at {@code address} if there is none. */
    public HostStack host(int number, InetAddress address) {
        return hosts.computeIfAbsent(address, _ -> new HostStack(this, number, address));
    }

    /** All hosts that have used the network, in the order in which they began to. */
    public Collection<HostStack> hosts() {
        return new LinkedHashSet<>(hosts.values());
    }

    /** Gives a host another address. */
    public void address(HostStack host, InetAddress address) {
        host.add(address);
        hosts.put(address, host);
    }

    /** Whether a host at an address has used the network. */
    public boolean knows(InetAddress address) {
        return hosts.containsKey(address);
    }

    /** The host at an address, or null. */
    public @Nullable HostStack hostAt(InetAddress address) {
        return hosts.get(address);
    }

    /** The way from a socket of one host to a socket of another, which is null if nobody has that address. */
    public Link link(@Nullable HostStack from, InetSocketAddress source, @Nullable HostStack to,
            InetSocketAddress target) {
        return new Link(this, new Link.Way(from, source, to, target));
    }

    /** The number of a new connection. */
    public long nextConnection() {
        return ++connections;
    }

    /** What all links from one host to another share. */
    public Line line(int from, int to) {
        return lines.computeIfAbsent((long) from << 32 | to & 0xffffffffL,
                _ -> new Line(streams.apply("network " + from + ">" + to)));
    }
}
