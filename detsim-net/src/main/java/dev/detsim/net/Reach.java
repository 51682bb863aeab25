package dev.detsim.net;

import dev.detsim.net.model.rule.Journey;

/** The packets between nodes that a kind of fault can affect. */
enum Reach {
    ALL(""),
    /** All packets. A test may also use such a fault to show that its program does without a link, so the link may be idle meanwhile. */
    OUTAGE(""),
    DATAGRAMS("it selects only TCP packets, whose duplicates never reach a program"),
    BYTES("it selects only the messages of mailboxes, which have no size");

    /** Why the fault has no effect on the other packets. */
    final String limit;

    Reach(String limit) {
        this.limit = limit;
    }

    boolean includes(Journey packet) {
        return switch (this) {
            case ALL, OUTAGE -> true;
            case DATAGRAMS -> packet.datagram();
            case BYTES -> packet.message() == null;
        };
    }
}
