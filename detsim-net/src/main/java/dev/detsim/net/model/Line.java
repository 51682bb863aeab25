package dev.detsim.net.model;

import dev.detsim.Sent;
import dev.detsim.core.random.Draws;

/** What all links from one host to another share: their stream of random numbers, and what has gone over them. */
public final class Line {
    final Draws draws;
    /** When the latest datagram within a host arrives. */
    long lastArrival;
    private long packets;
    private long lost;
    private long bytes;

    Line(Draws draws) {
        this.draws = draws;
    }

    void sent(int length, long travel) {
        packets++;
        lost += travel == Link.LOST ? 1 : 0;
        bytes += length;
    }

    /** The sums so far. */
    public Sent sent() {
        return new Sent(packets, lost, bytes);
    }
}
