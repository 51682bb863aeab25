package com.example.settings;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.TimeUnit;

/** The methods and the client of the service. Its messages are text, so that the example needs no generated code. */
public final class Settings {
    static final int PORT = 7000;
    static final MethodDescriptor<String, String> SET = method("Set");
    static final MethodDescriptor<String, String> GET = method("Get");
    static final MethodDescriptor<String, String> COPY = method("Copy");

    private final Channel channel;

    /** Creates a client of the server on a host. */
    public Settings(String host) {
        channel = Grpc.newChannelBuilderForAddress(host, PORT, InsecureChannelCredentials.create()).build();
    }

    /** Changes the setting. The server must be the primary. */
    public void set(String value) {
        call(SET, value);
    }

    /** Returns this server's copy of the setting. */
    public String get() {
        return call(GET, "");
    }

    void copy(long version, String value) {
        call(COPY, version + " " + value);
    }

    private String call(MethodDescriptor<String, String> method, String request) {
        return ClientCalls.blockingUnaryCall(channel, method,
                CallOptions.DEFAULT.withWaitForReady().withDeadlineAfter(10, TimeUnit.SECONDS), request);
    }

    private static MethodDescriptor<String, String> method(String name) {
        return MethodDescriptor.newBuilder(new Text(), new Text()).setType(MethodDescriptor.MethodType.UNARY)
                .setFullMethodName("Settings/" + name).build();
    }

    private static final class Text implements MethodDescriptor.Marshaller<String> {
        @Override
        public InputStream stream(String text) {
            return new ByteArrayInputStream(text.getBytes(UTF_8));
        }

        @Override
        public String parse(InputStream stream) {
            try {
                return new String(stream.readAllBytes(), UTF_8);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
