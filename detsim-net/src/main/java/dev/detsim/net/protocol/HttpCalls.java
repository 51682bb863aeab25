package dev.detsim.net.protocol;

import dev.detsim.core.effect.ByteQueue;
import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Finds the calls on one HTTP/1.1 connection. The message of a request or a response is its body. */
final class HttpCalls implements HttpDecoder.Listener {
    private final Route route;
    private final Consumer<Mark> marks;
    private final HttpDecoder decoder = new HttpDecoder(this);
    private final Message request = new Message(false);
    private final Message response = new Message(true);
    private ByteBuffer input = ByteBuffer.allocate(0);

    /** The message that one side is writing. */
    private final class Message {
        private final boolean isReply;
        private final ByteQueue body = new ByteQueue();
        /** Null between two messages, and in a response that answers no request or is not final. */
        private @Nullable CallState call;

        Message(boolean isReply) {
            this.isReply = isReply;
        }

        void begin(CallState next) {
            call = next;
            mark(Mark.Type.BEGIN, null);
        }

        void add(ByteBuffer part) {
            if (call != null && body.size() <= Decompression.LARGEST) {
                body.add(GrpcCalls.bytesOf(part));
            }
        }

        void end() {
            mark(Mark.Type.END, GrpcCalls.bytesOf(body.take(body.size())));
            call = null;
        }

        void mark(Mark.Type type, byte @Nullable [] value) {
            if (call != null) {
                marks.accept(new Mark(type, input.position(), call, isReply, value));
            }
        }
    }

    HttpCalls(Route route, Consumer<Mark> marks) {
        this.route = route;
        this.marks = marks;
        decoder.onMessages(Side.CLIENT, this::body, request::end);
        decoder.onMessages(Side.SERVER, response::add, response::end);
    }

    /** Consumes a write, and returns whether the connection is still HTTP. */
    boolean read(Side sender, ByteBuffer bytes) {
        input = bytes;
        return decoder.decode(sender, bytes, _ -> {
            // The marks say more.
        });
    }

    /** Ends a response whose body lasts until the server closes the connection. */
    void serverCloses() {
        input = ByteBuffer.allocate(0);
        if (decoder.isInEndlessResponse()) {
            response.end();
        }
    }

    @Override
    public IntConsumer request(String method, String target) {
        var call = new CallState(route, method + " " + HttpCall.pathOf(target), Optional.empty());
        request.begin(call);
        return status -> {
            call.end(Integer.toString(status));
            response.begin(call);
        };
    }

    @Override
    public void header(String line) {
        if (line.startsWith("expect:")) {
            request.mark(Mark.Type.INTERIM, null);
        }
    }

    @Override
    public void body(ByteBuffer part) {
        request.add(part);
    }
}
