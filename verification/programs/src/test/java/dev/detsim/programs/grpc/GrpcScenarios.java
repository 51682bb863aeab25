package dev.detsim.programs.grpc;

import static dev.detsim.programs.grpc.EchoCall.stream;
import static dev.detsim.programs.grpc.EchoCall.unary;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Calls and faults that run on a real JVM and in a simulation. The result has a line for what each side has seen of each call. */
final class GrpcScenarios {
    /** More than the window of flow control. */
    private static final String LARGE = "0123456789".repeat(120_000);

    private final ManagedChannel channel;
    private final EchoService service;
    private final Link link;
    private final List<String> lines = new ArrayList<>();

    /** The faults between the client and the server. */
    interface Link {
        AutoCloseable partition();

        void reset() throws Exception;

        void restartServer() throws Exception;
    }

    GrpcScenarios(ManagedChannel channel, EchoService service, Link link) {
        this.channel = channel;
        this.service = service;
        this.link = link;
    }

    List<String> run() throws Exception {
        note("unary", unary(channel, "hello"));
        note("empty", unary(channel, ""));
        note("error", unary(channel, "fail NOT_FOUND"));
        note("large", unary(channel, LARGE));
        note("compressed", unary(channel, "abc".repeat(1000), CallOptions.DEFAULT.withCompression("gzip")));
        note("large metadata", withNote(channel, "n".repeat(40_000)));
        note("stream", stream(channel).send("one", "two", "three").finish());
        note("empty stream", stream(channel).finish());
        note("stream that the server ends", stream(channel).send("one", "fail ABORTED"));
        EchoCall cancelled = openStream();
        cancelled.call.cancel("enough", null);
        note("cancellation", cancelled);
        EchoCall broken = openStream();
        link.reset();
        note("reset", broken);
        awaitDisconnect();
        note("after the reset", unary(channel, "again"));
        partitionAndKill();
        return lines;
    }

    /** Whether an expired call reaches its handler depends on a race, so only the client counts here. */
    private void partitionAndKill() throws Exception {
        EchoCall delayed = openStream();
        try (var _ = link.partition()) {
            delayed.send("late").finish();
            lines.add("partition: client " + unary(channel, "hang",
                    CallOptions.DEFAULT.withDeadlineAfter(50, TimeUnit.MILLISECONDS)).rest());
        }
        lines.add("healed partition: client " + delayed.rest());
        EchoCall killed = openStream();
        link.restartServer();
        lines.add("kill: client " + killed.rest());
        awaitDisconnect();
        lines.add("after the kill: client " + unary(channel, "again").rest());
    }

    private void awaitDisconnect() throws InterruptedException {
        var changed = new CountDownLatch(1);
        channel.notifyWhenStateChanged(ConnectivityState.READY, changed::countDown);
        changed.await();
    }

    private EchoCall openStream() throws InterruptedException {
        EchoCall call = stream(channel).send("open");
        call.seen.take();
        return call;
    }

    private static EchoCall withNote(Channel channel, String note) {
        var headers = new Metadata();
        headers.put(EchoService.NOTE, note);
        return new EchoCall(channel, EchoService.unary(), CallOptions.DEFAULT, headers).send("noted").finish();
    }

    private void note(String name, EchoCall call) throws InterruptedException {
        var server = new ArrayList<String>();
        do {
            server.add(service.seen.take());
        } while (!server.getLast().matches("completed|cancelled"));
        lines.add(name + ": client " + call.rest() + ", server " + server);
    }
}
