package dev.detsim;

import java.time.Duration;
import java.util.Collection;

/** The network between the nodes: what can be done to all {@link Traffic}, or to a part of it. Each fault is in force until it is closed. */
public interface Network extends Traffic {
    /** One-way latency of each packet: uniformly drawn between the two, both included. 0.5 ms to 2 ms unless set. */
    void latency(Duration least, Duration most);

    /** Cuts the two groups off from each other, both ways. Nothing is refused: what is sent is not delivered until healed. */
    Fault partition(Collection<? extends Node> one, Collection<? extends Node> other);

    /** Cuts what is sent by {@code from} to {@code to}; the other direction stays up. */
    Fault partitionOneWay(Collection<? extends Node> from, Collection<? extends Node> to);

    /** Cuts {@code nodes} off from one another in this shape. */
    Fault partition(Collection<? extends Node> nodes, Partition shape);

    /** Gives a node another address beside its first: an IPv4 or IPv6 literal that no node has. */
    void address(Node node, String literal);

    /** What the names of hosts stand for. */
    Names names();

    /** What has gone from one node to another so far. */
    Sent sent(Node from, Node to);

    /** The mailbox of the calling process, for messages without sockets. */
    Mailbox mailbox();

    /** Selects all calls, to hold or list them. */
    Calls calls();

    /** Selects the calls of one {@linkplain Call#method method}. */
    Calls calls(String method);

    /** Ends all faults of the network and all holds of calls at once. Connections that were reset or silenced stay so. */
    void heal();
}
