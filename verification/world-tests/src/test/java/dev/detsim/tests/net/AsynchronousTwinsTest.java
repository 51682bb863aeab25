package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.bytes;
import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousChannelGroup;
import java.nio.channels.AsynchronousServerSocketChannel;
import java.nio.channels.AsynchronousSocketChannel;
import java.nio.channels.CompletionHandler;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** What asynchronous channels of sockets do, and their groups. */
class AsynchronousTwinsTest {
    /** The two ends of a connection. */
    private record Ends(AsynchronousSocketChannel here, AsynchronousSocketChannel there) implements AutoCloseable {
        static Ends connected(AsynchronousChannelGroup group) throws Exception {
            try (AsynchronousServerSocketChannel server = listening()) {
                AsynchronousSocketChannel here = AsynchronousSocketChannel.open(group);
                Future<AsynchronousSocketChannel> accepted = server.accept();
                here.connect(server.getLocalAddress()).get();
                return new Ends(here, accepted.get());
            }
        }

        @Override
        public void close() throws IOException {
            here.close();
            there.close();
        }
    }

    private static AsynchronousServerSocketChannel listening() throws IOException {
        return AsynchronousServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    /** Completes with the result, or with the exception. */
    private static <T> CompletionHandler<T, CompletableFuture<T>> handler() {
        return new CompletionHandler<>() {
            @Override
            public void completed(T result, CompletableFuture<T> to) {
                to.complete(result);
            }

            @Override
            public void failed(Throwable e, CompletableFuture<T> to) {
                to.completeExceptionally(e);
            }
        };
    }

    /** The result of what is pending, or its failure. */
    private static String end(Future<?> pending) throws InterruptedException {
        try {
            return String.valueOf(pending.get());
        } catch (ExecutionException e) {
            return e.getCause().toString();
        }
    }

    private static String text(ByteBuffer buffer) {
        return StandardCharsets.US_ASCII.decode(buffer.flip()).toString();
    }

    @TwinTest
    void bytesGoBothWays(Seen seen) throws Exception {
        try (Ends ends = Ends.connected(null)) {
            seen.answer(ends.here.write(bytes("i")).get());
            ByteBuffer buffer = ByteBuffer.allocate(10);
            seen.answer(ends.there.read(buffer).get() + text(buffer));
            CompletableFuture<Integer> read = new CompletableFuture<>();
            ByteBuffer answer = ByteBuffer.allocateDirect(10);
            ends.here.read(answer, read, handler());
            ends.there.write(bytes("o"));
            seen.answer(read.get() + text(answer));
        }
    }

    @TwinTest
    void theEndIsMinusOneAndAnEmptyBufferZero(Seen seen) throws Exception {
        try (Ends ends = Ends.connected(null)) {
            ends.there.shutdownOutput();
            seen.answer(end(ends.here.read(ByteBuffer.allocate(1))));
            seen.answer(end(ends.here.read(ByteBuffer.allocate(1))));
            seen.answer(end(ends.here.read(ByteBuffer.allocate(0))));
            seen.answer(end(ends.here.write(ByteBuffer.allocate(0))));
            seen.answer(end(ends.there.write(bytes("x"))));
        }
    }

    @TwinTest
    void oneOfAKindMayBePending(Seen seen) throws Exception {
        try (Ends ends = Ends.connected(null); AsynchronousServerSocketChannel server = listening()) {
            ends.here.read(ByteBuffer.allocate(1));
            seen.answer(of(() -> ends.here.read(ByteBuffer.allocate(1))));
            server.accept();
            seen.answer(of(server::accept));
            for (int i = 0; i < 2; i++) {
                seen.answer(of(() -> {
                    Future<Integer> write;
                    do {
                        write = ends.here.write(ByteBuffer.allocate(8 << 20));
                        Thread.sleep(100); // what is on its way makes room for more
                    } while (write.isDone()); // until both buffers are full
                    return "pending";
                }));
            }
        }
    }

    @TwinTest
    void aTimeOutEndsReadingOnly(Seen seen) throws Exception {
        try (Ends ends = Ends.connected(null)) {
            CompletableFuture<Integer> read = new CompletableFuture<>();
            ends.here.read(ByteBuffer.allocate(1), 30, TimeUnit.MILLISECONDS, read, handler());
            seen.answer(end(read));
            seen.answer(ends.here.isOpen());
            seen.answer(end(ends.here.write(bytes("x"))));
            seen.answer(of(() -> ends.here.read(ByteBuffer.allocate(1))));
        }
    }

    @TwinTest
    void cancellingMayClose(Seen seen) throws Exception {
        for (boolean interrupt : new boolean[] {false, true}) {
            try (Ends ends = Ends.connected(null)) {
                Future<Integer> read = ends.here.read(ByteBuffer.allocate(1));
                seen.answer(read.cancel(interrupt));
                seen.answer(of(read::get));
                seen.answer(of(() -> end(ends.here.read(ByteBuffer.allocate(1)))));
                seen.answer(ends.here.isOpen());
            }
        }
    }

    @TwinTest
    void closingEndsWhatIsPending(Seen seen) throws Exception {
        Ends ends = Ends.connected(null);
        AsynchronousServerSocketChannel server = listening();
        Future<Integer> read = ends.here.read(ByteBuffer.allocate(1));
        Future<AsynchronousSocketChannel> accept = server.accept();
        ends.close();
        server.close();
        seen.answer(end(read));
        seen.answer(end(accept));
        seen.answer(end(ends.here.read(ByteBuffer.allocate(1))));
    }

    @TwinTest
    void aResetIsToldOnce(Seen seen) throws Exception {
        try (ServerSocketChannel server = Channels.listening();
                AsynchronousSocketChannel here = AsynchronousSocketChannel.open()) {
            here.connect(server.getLocalAddress()).get();
            server.accept().setOption(StandardSocketOptions.SO_LINGER, 0).close();
            Channels.letItWait();
            seen.answer(end(here.read(ByteBuffer.allocate(1))));
            seen.answer(end(here.read(ByteBuffer.allocate(1))));
            seen.answer(end(here.write(bytes("x"))));
        }
    }

    @TwinTest
    void aRefusedConnectClosesTheChannel(Seen seen) throws Exception {
        AsynchronousSocketChannel channel = AsynchronousSocketChannel.open();
        seen.answer(end(channel.connect(Channels.deserted())));
        seen.answer(channel.isOpen());
        seen.answer(of(() -> AsynchronousSocketChannel.open().read(ByteBuffer.allocate(1))));
    }

    @TwinTest
    void groupsEndWithTheirLastChannel(Seen seen) throws Exception {
        AsynchronousChannelGroup group =
                AsynchronousChannelGroup.withFixedThreadPool(1, Executors.defaultThreadFactory());
        Ends ends = Ends.connected(group);
        group.shutdown();
        seen.answer(end(ends.here.write(bytes("x"))));
        seen.answer(group.isShutdown() + " " + group.isTerminated());
        seen.answer(of(() -> AsynchronousSocketChannel.open(group)));
        ends.close();
        seen.answer(group.awaitTermination(10, TimeUnit.SECONDS));
    }

    @TwinTest
    void groupsCanBeEndedAtOnce(Seen seen) throws Exception {
        AsynchronousChannelGroup group = AsynchronousChannelGroup.withCachedThreadPool(
                Executors.newCachedThreadPool(), 1);
        Ends ends = Ends.connected(group);
        Future<Integer> read = ends.here.read(ByteBuffer.allocate(1));
        group.shutdownNow();
        seen.answer(end(read));
        seen.answer(group.awaitTermination(10, TimeUnit.SECONDS));
        ends.close();
    }

    @TwinTest
    void handlersRunOnThreadsOfTheGroup(Seen seen) throws Exception {
        AsynchronousChannelGroup group =
                AsynchronousChannelGroup.withFixedThreadPool(1, task -> new Thread(task, "pool"));
        Ends ends = Ends.connected(group);
        CompletableFuture<String> names = new CompletableFuture<>();
        ends.here.write(bytes("x"), 0, new CompletionHandler<Integer, Integer>() {
            @Override
            public void completed(Integer result, Integer depth) {
                String name = Thread.currentThread().getName();
                if (depth == 40 || !name.equals("pool")) {
                    names.complete(name + depth);
                } else {
                    ends.here.write(bytes("x"), depth + 1, this);
                }
            }

            @Override
            public void failed(Throwable e, Integer depth) {
                names.completeExceptionally(e);
            }
        });
        seen.answer(names.get());
        ends.close();
        group.shutdown();
        seen.answer(group.awaitTermination(10, TimeUnit.SECONDS));
    }

    @TwinTest
    void optionsAndAddresses(Seen seen) throws Exception {
        try (Ends ends = Ends.connected(null)) {
            seen.answer(ends.here.supportedOptions().size());
            seen.answer(ends.here.setOption(StandardSocketOptions.TCP_NODELAY, true)
                    .getOption(StandardSocketOptions.TCP_NODELAY));
            seen.answer(ends.here.getRemoteAddress().equals(ends.there.getLocalAddress()));
            seen.answer(ends.here.getLocalAddress().equals(ends.there.getRemoteAddress()));
        }
    }
}
