package dev.detsim.net.call;

import dev.detsim.net.protocol.CallState;

/** The way of one message through the {@link CallScript}. It waits while it is held, or while it is incomplete and a hold may select it. */
final class Passage {
    final CallState call;
    final boolean isReply;
    /** Makes the message disappear, in the way of its protocol. */
    final Runnable drop;
    boolean isComplete;
    boolean isHeld;

    Passage(CallState call, boolean isReply, Runnable drop) {
        this.call = call;
        this.isReply = isReply;
        this.drop = drop;
    }
}
