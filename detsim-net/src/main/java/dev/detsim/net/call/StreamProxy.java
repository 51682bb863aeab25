package dev.detsim.net.call;

import dev.detsim.net.protocol.Mark;
import dev.detsim.net.protocol.Protocol.Side;
import dev.detsim.net.protocol.Protocols;
import dev.detsim.net.protocol.StreamCalls;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Applies the script to HTTP/1.1 and to the protocols with a decoder. It never changes bytes or their order. */
final class StreamProxy implements CallProxy {
    private final CallScript script;
    private final Connection connection;
    private final Protocols protocols;
    /** Whether the decoders have missed the start of the connection, and may have begun inside a message. */
    private final boolean isLate;
    private final Direction fromClient;
    private final Direction fromServer;
    private StreamCalls calls;

    StreamProxy(CallScript script, Connection connection, Protocols protocols, boolean isLate) {
        this.script = script;
        this.connection = connection;
        this.protocols = protocols;
        this.isLate = isLate;
        fromClient = new Direction(connection.fromClient());
        fromServer = new Direction(connection.fromServer());
        calls = Protocols.outside(this::newDecoders);
        if (isLate) {
            script.hint("Some connections are older than the first use of Network.calls(). If their decoder needs"
                    + " their first bytes, call that method before the nodes start.");
        }
    }

    private StreamCalls newDecoders() {
        return new StreamCalls(connection.route(), protocols.installed(), script::hint);
    }

    private Direction from(Side sender) {
        return sender == Side.CLIENT ? fromClient : fromServer;
    }

    @Override
    public void write(Side sender, byte[] bytes, int offset, int length) {
        byte[] copy = Arrays.copyOfRange(bytes, offset, offset + length);
        from(sender).pass(copy, Protocols.outside(() -> decode(sender, ByteBuffer.wrap(copy))));
        if (calls.isOver()) {
            script.hint("No decoder follows some connections. Holds need gRPC or HTTP/1.1 without TLS, or a Protocol.");
            fromClient.giveUp();
            fromServer.giveUp();
        }
    }

    private List<Mark> decode(Side sender, ByteBuffer bytes) {
        List<Mark> marks = calls.read(sender, bytes);
        if (isLate && sender == Side.CLIENT && marks.isEmpty() && calls.isOver()) {
            calls = newDecoders();
            return calls.read(sender, bytes);
        }
        return marks;
    }

    @Override
    public void finish(Side sender) {
        Direction direction = from(sender);
        direction.pass(new byte[0], Protocols.outside(() -> calls.close(sender)));
        direction.giveUp();
        direction.lane.endWith(() -> direction.outlet.finish(script.context.now()));
    }

    @Override
    public long held(Side sender) {
        return from(sender).lane.held();
    }

    private final class Direction {
        private final Outlet outlet;
        private final Lane lane = new Lane(script);
        /** The incomplete message, if its method is known. A server may act on its first bytes, so they wait for the decision too. */
        private @Nullable Passage current;

        Direction(Outlet outlet) {
            this.outlet = outlet;
        }

        void pass(byte[] bytes, List<Mark> marks) {
            int from = 0;
            for (Mark mark : marks) {
                switch (mark.type()) {
                    case BEGIN -> current = newPassage(mark);
                    case INTERIM -> giveUp();
                    case END -> {
                        Passage passage = current == null ? newPassage(mark) : current;
                        current = null;
                        script.complete(passage, mark.value());
                        int to = Math.max(from, mark.offset());
                        add(passage, bytes, from, to);
                        from = to;
                    }
                }
            }
            if (from < bytes.length) {
                add(current, bytes, from, bytes.length);
            }
        }

        private Passage newPassage(Mark mark) {
            return new Passage(mark.call(), mark.isReply(), outlet::reset);
        }

        private void add(@Nullable Passage passage, byte[] bytes, int from, int to) {
            lane.add(passage, to - from, () -> outlet.send(script.context.now(), bytes, from, to - from));
        }

        /** Lets the bytes of an incomplete message pass. */
        void giveUp() {
            if (current != null) {
                current.isComplete = true;
                current = null;
                lane.flush();
            }
        }
    }
}
