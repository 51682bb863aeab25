package dev.detsim.runner.jvm.daemon;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/** The socket on which a daemon waits for one build. A second build that has connected by then sees the connection end. */
final class DaemonListener implements AutoCloseable {
    /** The time between two checks whether the socket has been deleted. */
    private static final Duration POLL = Duration.ofMillis(500);

    private final Path path;
    private final ServerSocketChannel channel;

    DaemonListener(Path path) throws IOException {
        this.path = path;
        Files.deleteIfExists(path);
        channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(path));
    }

    /** Returns the next build's connection; empty if none has come in time, or if the socket has been deleted. */
    Optional<SocketChannel> accept(Duration timeout) throws IOException {
        long start = System.nanoTime();
        try (var selector = Selector.open()) {
            channel.configureBlocking(false).register(selector, SelectionKey.OP_ACCEPT);
            var accepted = channel.accept();
            while (accepted == null && Files.exists(path) && System.nanoTime() - start < timeout.toNanos()) {
                selector.select(POLL.toMillis());
                accepted = channel.accept();
            }
            return Optional.ofNullable(accepted);
        }
    }

    @Override
    public void close() throws IOException {
        try (channel) {
            Files.deleteIfExists(path);
        }
    }
}
