package dev.detsim.net.call;

import dev.detsim.core.plan.ErrorReply;
import dev.detsim.core.trace.Kind;
import dev.detsim.net.protocol.CallState;
import dev.detsim.net.protocol.Frame;
import dev.detsim.net.protocol.GrpcCalls;
import dev.detsim.net.protocol.GrpcCalls.Step;
import dev.detsim.net.protocol.Hpack.Header;
import dev.detsim.net.protocol.Mark;
import dev.detsim.net.protocol.Protocol.Side;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds or fails the frames of one gRPC call. The headers of a request are never held, because HTTP/2 needs streams to open in the order of
 * their numbers. The headers of a reply wait for its first message, because gRPC retries no call whose headers have arrived.
 */
final class GrpcStream {
    private final CallScript script;
    private final int id;
    private final CallState call;
    private final Half requests;
    private final Half replies;
    /** Whether the server's first reply or status is to be replaced by an error. */
    private boolean losesReply;
    /** Whether the proxy has ended the call, so that neither side may get the other's frames. */
    private boolean hasFailed;

    /** One direction of the stream. */
    private final class Half {
        final FrameOutlet outlet;
        final Lane lane = new Lane(script);
        /** The first reply, while only its headers are known. */
        @Nullable
        Passage begun;
        boolean hasSentHeaders;
        boolean hasSentEnd;

        Half(FrameOutlet outlet) {
            this.outlet = outlet;
        }

        void add(@Nullable Passage passage, Frame frame) {
            lane.add(passage, frame.dataLength(), () -> {
                noteSent(frame);
                outlet.send(frame);
            });
        }

        void noteSent(Frame frame) {
            hasSentHeaders |= frame.type() == Frame.HEADERS;
            hasSentEnd |= frame.type() == Frame.RST_STREAM || frame.endsStream();
        }

        /** Lets headers pass that no message follows. */
        void giveUp() {
            if (begun != null) {
                begun.isComplete = true;
                begun = null;
                lane.flush();
            }
        }
    }

    GrpcStream(CallScript script, int id, CallState call, FrameOutlet fromClient, FrameOutlet fromServer) {
        this.script = script;
        this.id = id;
        this.call = call;
        requests = new Half(fromClient);
        replies = new Half(fromServer);
    }

    /** Notes a frame that has been sent unedited. */
    void noteSent(Side sender, Frame frame) {
        half(sender).noteSent(frame);
    }

    private Half half(Side sender) {
        return sender == Side.CLIENT ? requests : replies;
    }

    /** Gives the call an error. Call it before the first frame. */
    void inject(ErrorReply error) {
        String status = error == ErrorReply.TOO_MANY_REQUESTS ? "RESOURCE_EXHAUSTED" : "UNAVAILABLE";
        script.context.event(Kind.FAULT, () -> "the gRPC call " + call + " gets " + status
                + (error.isRejection() ? ", and does not reach the server" : " after it has taken effect"));
        replies.outlet.edit();
        losesReply = !error.isRejection();
        if (error.isRejection()) {
            fail(status, "injected by detsim");
        }
    }

    void pass(Side sender, Step step) {
        Frame frame = step.frame();
        Half half = half(sender);
        if (losesReply && sender == Side.SERVER && frame.type() != Frame.WINDOW_UPDATE) {
            loseReply(step);
        } else if (hasFailed) {
            discard(half, frame.dataLength());
        } else if (frame.type() == Frame.WINDOW_UPDATE) {
            half.outlet.send(frame); // It concerns the other direction.
        } else if (script.isOn()) {
            offer(half, step);
        } else {
            half.add(null, frame);
        }
    }

    /** A server may send its headers before it acts, so only a message or the status shows that the call has taken effect. */
    private void loseReply(Step step) {
        Frame frame = step.frame();
        discard(replies, frame.dataLength());
        if (frame.type() != Frame.HEADERS || frame.endsStream()) {
            fail("UNAVAILABLE", "injected by detsim");
        }
    }

    /** Splits a frame after each message, so that a hold gets neither an earlier nor a later one. */
    private void offer(Half half, Step step) {
        Frame frame = step.frame();
        int from = 0;
        boolean isSent = false;
        for (Mark mark : step.marks()) {
            if (mark.type() == Mark.Type.END) {
                Passage passage = half.begun == null ? newPassage(mark) : half.begun;
                half.begun = null;
                script.complete(passage, mark.value());
                half.add(passage, frame.part(from, mark.offset()));
                from = mark.offset();
                isSent = from == frame.dataLength();
            } else if (mark.isReply()) {
                half.begun = newPassage(mark);
            }
        }
        // Flow control could keep the rest of a large message from being written until the client has seen this part.
        if (frame.type() != Frame.HEADERS) {
            half.giveUp();
        }
        if (!isSent) {
            half.add(half.begun, frame.part(from, frame.dataLength()));
        }
    }

    private Passage newPassage(Mark mark) {
        return new Passage(call, mark.isReply(), () -> fail("UNAVAILABLE", "dropped by the test"));
    }

    /** Ends the call for the client with a status, and for the server with a cancellation. */
    private void fail(String status, String description) {
        if (hasFailed) {
            return;
        }
        hasFailed = true;
        losesReply = false;
        call.end(status);
        if (!replies.hasSentEnd) {
            var headers = new ArrayList<Header>(replies.hasSentHeaders ? List.of()
                    : List.of(new Header(":status", "200"), new Header("content-type", "application/grpc")));
            headers.add(new Header("grpc-status", Integer.toString(GrpcCalls.CODES.indexOf(status))));
            headers.add(new Header("grpc-message", description));
            replies.outlet.send(Frame.trailers(id, headers));
        }
        if (requests.hasSentHeaders) {
            requests.outlet.send(Frame.cancel(id));
        }
        discard(requests, requests.lane.clear());
        discard(replies, replies.lane.clear());
    }

    /** The receiver never sees these bytes, so the proxy has to return them to the connection's window. */
    private void discard(Half half, long bytes) {
        if (bytes > 0) {
            (half == requests ? replies : requests).outlet.send(Frame.credit(0, Math.toIntExact(bytes)));
        }
    }

    /** Returns the lane of a side that writes no more. */
    Lane closing(Side sender) {
        Half half = half(sender);
        half.giveUp();
        return half.lane;
    }

    /** Returns whether any later frames can be passed on as they are. */
    boolean isDone() {
        return !hasFailed && !losesReply && call.status().isPresent() && requests.lane.isEmpty()
                && replies.lane.isEmpty();
    }
}
