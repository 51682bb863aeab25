package dev.detsim;

import java.time.Duration;

/**
 * The name service of a world. It knows all nodes by their names. Each process remembers answers as the JDK does: 30 seconds what was
 * found, 10 seconds what was not.
 */
public interface Names {
    /**
     * From now on {@code name} has these addresses, in place of what it had: IPv4 or IPv6 literals, or names of nodes. The name of a
     * node can be given to others, too.
     */
    void set(String name, String... addresses);

    /** Nobody knows {@code name} any more; if it is that of a node, it is the node's again. */
    void remove(String name);

    /** Each look-up fails after this time, as if no name server answered; only {@code localhost} and the names in {@code jdk.net.hosts.file} are known. */
    Fault failure(Duration after);

    /** Each look-up takes time: uniformly drawn between the two, both included. */
    Fault slow(Duration least, Duration most);
}
