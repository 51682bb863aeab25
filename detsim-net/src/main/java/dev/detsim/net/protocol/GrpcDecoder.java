package dev.detsim.net.protocol;

import dev.detsim.net.protocol.CallState.Route;
import dev.detsim.net.protocol.Protocol.Side;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports the messages, deadlines and statuses of gRPC calls. It never reports metadata. A call has the number of its HTTP/2 stream. */
final class GrpcDecoder implements Protocol.Decoder {
    /** Events name the nodes themselves. */
    private final GrpcCalls calls = new GrpcCalls(new Route("", ""));

    @Override
    public boolean decode(Side sender, ByteBuffer bytes, Consumer<String> summaries) {
        while (bytes.hasRemaining()) {
            GrpcCalls.Step step;
            try {
                step = calls.read(sender, bytes);
            } catch (RuntimeException otherProtocol) {
                return false;
            }
            CallState call = step == null ? null : step.call();
            if (step != null && call != null) {
                report(step, call, sender == Side.SERVER, summaries);
            }
        }
        return true;
    }

    private static void report(GrpcCalls.Step step, CallState call, boolean isReply, Consumer<String> summaries) {
        Frame frame = step.frame();
        String name = call.method() + " #" + frame.stream();
        for (Mark mark : step.marks()) {
            if (mark.value() != null) {
                String content = MessageText.of(call.method(), mark.value());
                summaries.accept(isReply ? "reply of " + name + " " + content
                        : name + " " + content + MessageText.deadline(call.deadline()));
            }
        }
        if (frame.type() == Frame.RST_STREAM) {
            summaries.accept("cancellation of " + name);
        } else if (isReply && frame.type() == Frame.HEADERS && frame.endsStream()) {
            Optional<String> description = frame.header("grpc-message");
            summaries.accept("status " + call.status().orElseThrow() + " of " + name
                    + description.map(text -> " " + MessageText.of(call.method(), text)).orElse(""));
        }
    }
}
