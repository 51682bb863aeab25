package dev.detsim.programs.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** One call of the {@link EchoService}, and what its client sees: a note in the headers, each reply, and the status. */
final class EchoCall extends ClientCall.Listener<String> {
    final ClientCall<String, String> call;
    final BlockingQueue<String> seen = new LinkedBlockingQueue<>();

    EchoCall(Channel channel, MethodDescriptor<String, String> method, CallOptions options, Metadata headers) {
        call = channel.newCall(method, options);
        call.start(this, headers);
        call.request(Integer.MAX_VALUE);
    }

    static ManagedChannelBuilder<?> channel(String host, int port) {
        return Grpc.newChannelBuilderForAddress(host, port, InsecureChannelCredentials.create())
                .maxInboundMetadataSize(EchoService.MAX_METADATA);
    }

    static EchoCall unary(Channel channel, String message) {
        return unary(channel, message, CallOptions.DEFAULT.withWaitForReady());
    }

    static EchoCall unary(Channel channel, String message, CallOptions options) {
        return new EchoCall(channel, EchoService.unary(), options, new Metadata()).send(message).finish();
    }

    static EchoCall stream(Channel channel) {
        return new EchoCall(channel, EchoService.stream(), CallOptions.DEFAULT.withWaitForReady(), new Metadata());
    }

    EchoCall send(String... messages) {
        List.of(messages).forEach(call::sendMessage);
        return this;
    }

    EchoCall finish() {
        call.halfClose();
        return this;
    }

    /** Waits for the status, and returns all that has not been taken. */
    List<String> rest() throws InterruptedException {
        var all = new ArrayList<String>();
        do {
            all.add(seen.take());
        } while (!all.getLast().startsWith("status "));
        return all;
    }

    @Override
    public void onHeaders(Metadata headers) {
        String note = headers.get(EchoService.NOTE);
        if (note != null) {
            seen.add("note " + EchoService.brief(note));
        }
    }

    @Override
    public void onMessage(String message) {
        seen.add(EchoService.brief(message));
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
        seen.add("status " + status.getCode());
    }
}
