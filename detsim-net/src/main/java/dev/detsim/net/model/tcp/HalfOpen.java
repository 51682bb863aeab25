package dev.detsim.net.model.tcp;

import dev.detsim.core.time.EventQueue;
import dev.detsim.net.model.Errno;
import dev.detsim.net.model.Link;

/**
 * The server's part of a handshake, until the client's ACK or first data. As an event it is the server's timer: SYN-ACK is sent
 * again after 1, 3, 7, … seconds, and given up after 63 ({@code net.ipv4.tcp_synack_retries} = 5).
 */
final class HalfOpen extends EventQueue.Event implements ControlBlock.Attempt {
    private static final int RETRIES = 5;

    private final Handshake client;
    private final Listener listener;
    private final Link back;
    private final ControlBlock block;
    private boolean waiting = true;
    private int retries;

    HalfOpen(Handshake client, Listener listener, Link back) {
        this.client = client;
        this.listener = listener;
        this.back = back;
        ControlBlock peer = client.client;
        block = new ControlBlock(client.target(), peer.remote, peer.local, listener.settings());
        Flow up = new Flow(peer, block, client.there, back, client.travel());
        Flow down = new Flow(block, peer, back, client.there, client.travel());
        Messages.decode(up, down);
        peer.join(up, down);
        block.join(down, up);
        block.holds(listener.connectionBegins(), this);
    }

    /** Whether the client has not been heard of. */
    boolean isWaiting() {
        return waiting && !block.isForgotten();
    }

    void sendSynAck(long now) {
        client.network.queue().put(this, now + (Handshake.FIRST_TIMEOUT << retries));
        client.send(now, back, client::synAckArrives);
    }

    /** RST has arrived: the client is no longer interested. */
    void refuse() {
        if (waiting) {
            block.reset();
        }
    }

    @Override
    public boolean hasRoom() {
        return !listener.isFull();
    }

    @Override
    public void confirmed(long now) {
        if (waiting && hasRoom()) {
            finish();
            block.establish(now);
            listener.complete(now, block);
        }
    }

    @Override
    public Link there() {
        return back;
    }

    @Override
    public void ended() {
        if (waiting) {
            finish();
        }
    }

    @Override
    protected void happen(long now) {
        if (retries++ == RETRIES) {
            block.fail(Errno.ETIMEDOUT);
        } else {
            sendSynAck(now);
        }
    }

    private void finish() {
        waiting = false;
        client.network.queue().cancel(this);
    }
}
