package dev.detsim.programs.grpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.Grpc;
import io.grpc.InsecureServerCredentials;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A gRPC server that returns each message and a header, and records what it sees. Some messages make it do something else. */
final class EchoService {
    static final int MAX_METADATA = 1 << 20;
    static final Metadata.Key<String> NOTE = Metadata.Key.of("note", Metadata.ASCII_STRING_MARSHALLER);

    /** Each message that a handler has got, and then {@code completed} or {@code cancelled}. */
    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    static MethodDescriptor<String, String> unary() {
        return method(MethodType.UNARY, "Unary");
    }

    static MethodDescriptor<String, String> stream() {
        return method(MethodType.BIDI_STREAMING, "Stream");
    }

    private static MethodDescriptor<String, String> method(MethodType type, String name) {
        return MethodDescriptor.newBuilder(new Text(), new Text()).setType(type).setFullMethodName("test.Echo/" + name)
                .build();
    }

    Server start(int port) throws IOException {
        return Grpc.newServerBuilderForPort(port, InsecureServerCredentials.create())
                .maxInboundMetadataSize(MAX_METADATA)
                .addService(ServerServiceDefinition.builder("test.Echo").addMethod(unary(), Handler::new)
                        .addMethod(stream(), Handler::new).build())
                .build().start();
    }

    /** Shortens a large message. */
    static String brief(String text) {
        return text.length() < 100 ? text : text.length() + " characters, hash " + text.hashCode();
    }

    private final class Handler extends ServerCall.Listener<String> {
        private final ServerCall<String, String> call;
        private final Metadata headers = new Metadata();
        private boolean hasHeaders;
        private boolean endsAtHalfClose = true;

        Handler(ServerCall<String, String> call, Metadata request) {
            this.call = call;
            String note = request.get(NOTE);
            if (note != null) {
                headers.put(NOTE, note);
            }
            call.request(Integer.MAX_VALUE);
        }

        @Override
        public void onMessage(String message) {
            seen.add(brief(message));
            endsAtHalfClose &= !message.equals("hang") && !message.startsWith("fail ");
            if (message.startsWith("fail ")) {
                call.close(Status.Code.valueOf(message.substring(5)).toStatus().withDescription("as asked"), headers);
            } else if (endsAtHalfClose) {
                if (!hasHeaders) {
                    call.sendHeaders(headers);
                    hasHeaders = true;
                }
                call.sendMessage(message);
            }
        }

        @Override
        public void onHalfClose() {
            if (endsAtHalfClose) {
                call.close(Status.OK, new Metadata());
            }
        }

        @Override
        public void onComplete() {
            seen.add("completed");
        }

        @Override
        public void onCancel() {
            seen.add("cancelled");
        }
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(ISO_8859_1));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), ISO_8859_1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
