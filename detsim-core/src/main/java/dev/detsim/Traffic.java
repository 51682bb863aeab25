package dev.detsim;

import java.time.Duration;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Packets between nodes, and what can be done to them: {@code network.from(a).port(7000).loss(0.1)}. Each fault is a rule
 * that is in force until it is closed. What a node sends to itself knows no faults.
 *
 * <p>{@link #hold} and {@link #cut} also affect the packets that are on their way, and the other rules only those that set out. A sweep
 * fails if a fault meets no traffic in any of 50 or more seeds. A shorter one fails if the fault selects only what it cannot affect.
 */
public interface Traffic {
    /** Of these, what {@code node} sends. */
    Traffic from(Node node);

    /** Of these, what is for {@code node}. */
    Traffic to(Node node);

    /** Of these, what is from or to this port, 1 to 65535. */
    Traffic port(int port);

    /**
     * Of these, what {@code picked} is true for. It is asked once for each packet, so it may count them: when the packet sets out, or when it
     * arrives if the fault has begun meanwhile. {@link #reset} and {@link #silence} ask about each length of packet that a connection has
     * carried. It must neither wait nor draw.
     */
    Traffic only(Predicate<Packet> picked);

    /** A share of packets, from 0 to 1, is lost. TCP sends them again, so that it sees loss as delay. */
    Fault loss(double rate);

    /** A share of datagrams, from 0 to 1, arrives twice. */
    Fault duplication(double rate);

    /** A share of packets, from 0 to 1, is late by up to {@code most}, and others overtake them. TCP puts them in order again. */
    Fault reordering(double rate, Duration most);

    /**
     * A share of packets, from 0 to 1, arrives with a wrong byte. Their checksums say so, and they are dropped: datagrams are lost, and
     * TCP sends again.
     */
    Fault corruption(double rate);

    /** Packets take longer: uniformly drawn between the two, both included, on top of the latency of the network. */
    Fault slow(Duration least, Duration most);

    /** Packets take longer, with a long tail (log-normal): half of them by more than {@code median}, one in a hundred by more than {@code rarely}. */
    Fault longTail(Duration median, Duration rarely);

    /**
     * From each node to each other one so many bytes of data go in a second. Packets wait in a queue; those that would wait
     * for more than {@code queue} are lost. For TCP the queue has room for 64 KiB and 100 ms at least.
     */
    Fault bandwidth(long bytesPerSecond, Duration queue);

    /**
     * Packets wait, those on their way too. When the fault is closed, they all arrive at once and in their order, unless another hold selects
     * them. Such a burst can overflow the receive buffer of a UDP socket. TCP data never overtakes a segment that waits.
     */
    Fault hold();

    /** Nothing arrives, not even what is on its way. */
    Fault cut();

    /**
     * Resets the connections of these packets once, as a firewall or a load balancer does that has forgotten them: whom the packets are
     * for gets "Connection reset", and the other end does when it sends next. {@code network.reset()} strikes both ends of all connections,
     * {@code from(server)} only those of the server's clients.
     *
     * @return how many sockets were reset
     */
    int reset();

    /**
     * Makes the TCP connections of these packets silent for good, as a NAT device does that has dropped their entries. Nothing arrives in
     * either direction, and neither end is told. New connections work. Healing the network does not bring the old ones back.
     *
     * @return the number of connections that went silent
     */
    int silence();

    /** A rule of one's own: it is asked for each packet that sets out, and must neither wait nor draw. */
    Fault rule(Function<Packet, Verdict> rule);
}
