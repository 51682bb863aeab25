package dev.detsim.programs.grpc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Forwards real connections to a port of this machine, and gives them the faults that a simulated network has. */
final class RealRelay implements GrpcScenarios.Link, AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private volatile CompletableFuture<Boolean> isOpen = CompletableFuture.completedFuture(true);

    RealRelay(int target) throws IOException {
        Thread.ofVirtual().start(() -> accept(target));
    }

    int port() {
        return listener.getLocalPort();
    }

    private void accept(int target) {
        try {
            while (true) {
                Socket client = listener.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), target);
                sockets.addAll(List.of(client, server));
                Thread.ofVirtual().start(() -> copy(client, server));
                Thread.ofVirtual().start(() -> copy(server, client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[1 << 16];
        try (to) {
            for (int n = from.getInputStream().read(buffer); n > 0 && isOpen.join(); n =
                    from.getInputStream().read(buffer)) {
                to.getOutputStream().write(buffer, 0, n);
            }
        } catch (IOException broken) {
            // Closing the other end passes that on.
        }
    }

    @Override
    public AutoCloseable partition() {
        var healed = new CompletableFuture<Boolean>();
        isOpen = healed;
        return () -> healed.complete(true);
    }

    @Override
    public void reset() throws IOException {
        List<Socket> open = List.copyOf(sockets);
        sockets.clear();
        for (Socket socket : open) {
            socket.setSoLinger(true, 0);
        }
        for (Socket socket : open) {
            socket.close();
        }
    }

    /** The kernel closes the sockets of a killed process. */
    @Override
    public void restartServer() throws IOException {
        for (Socket socket : List.copyOf(sockets)) {
            socket.close();
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
