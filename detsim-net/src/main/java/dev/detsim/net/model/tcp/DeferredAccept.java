package dev.detsim.net.model.tcp;

import org.jspecify.annotations.Nullable;

/**
 * Hides a new connection from its server until the client writes, like {@code TCP_DEFER_ACCEPT}. A gateway that rejects the first request
 * does not connect to the server, so the server must not accept that connection.
 */
public final class DeferredAccept {
    /** The longest delay in nanoseconds. In some protocols, the server writes first. */
    private static final long LIMIT = 10_000_000;

    private enum State {
        DEFERRED, EXPIRED, RELEASED, REJECTED, DISCARDED
    }

    private record Held(Listener listener, ControlBlock server) {
    }

    private State state = State.DEFERRED;
    private @Nullable Held held;

    DeferredAccept() {
    }

    /** Offers the server's end of the connection, and returns whether the listener must leave it out of its queue. */
    boolean holds(long now, Listener listener, ControlBlock server) {
        held = new Held(listener, server);
        if (state == State.DEFERRED) {
            server.network.queue().at(now + LIMIT, this::expire);
        } else if (state == State.DISCARDED) {
            server.abort(now);
        }
        return state != State.EXPIRED && state != State.RELEASED;
    }

    private void expire(long now) {
        if (state == State.DEFERRED) {
            state = State.EXPIRED;
            if (held != null) {
                held.listener.complete(now, held.server);
            }
        }
    }

    /** Returns whether the server has got the connection before its first byte. A rejection would leave the connection empty. */
    boolean hasExpired() {
        return state == State.EXPIRED;
    }

    /** Lets the server accept the connection, unless it has been rejected. Call it when the client writes. */
    public void release(long now) {
        expire(now);
        if (state == State.EXPIRED) {
            state = State.RELEASED;
        }
    }

    /** Hides the connection for good, unless it has been released. */
    public void reject() {
        if (state == State.DEFERRED) {
            state = State.REJECTED;
        }
    }

    /** Notes that the client has closed its socket. */
    public void close(long now) {
        release(now);
        if (state == State.REJECTED) {
            state = State.DISCARDED;
            if (held != null) {
                held.server.abort(now);
            }
        }
    }
}
