package dev.detsim.servers.relay;

import dev.detsim.servers.process.Frame;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;

/** A port on which the server listens. */
final class Listener implements Link {
    private final Relay relay;
    private final int id;
    private final ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.INET);
    private final SelectionKey key;
    /** Whether the server has asked for a client. Until then, clients stay in the simulated backlog. */
    private boolean isAccepting;

    Listener(Relay relay, Frame listen) throws IOException {
        this.relay = relay;
        id = listen.id();
        channel.setOption(StandardSocketOptions.SO_REUSEPORT, listen.a() != 0);
        key = channel.bind(Endpoints.decode(listen.b()), listen.c()).configureBlocking(false).register(relay.selector,
                SelectionKey.OP_ACCEPT, this);
    }

    @Override
    public void receive(Frame frame) throws IOException {
        if (frame.kind() == Frame.Kind.CLOSE) {
            relay.close(key);
        } else if (frame.kind() == Frame.Kind.ACCEPT) {
            isAccepting = true;
            key.interestOps(SelectionKey.OP_ACCEPT);
            proceed();
        }
    }

    @Override
    public void proceed() throws IOException {
        if (!isAccepting) {
            key.interestOps(0);
            relay.send(new Frame(Frame.Kind.WAITING, id, 0));
            return;
        }
        SocketChannel client = channel.accept();
        if (client != null) {
            isAccepting = false;
            relay.accepted(id, client);
        }
    }
}
