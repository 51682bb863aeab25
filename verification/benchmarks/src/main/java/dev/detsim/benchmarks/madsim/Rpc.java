package dev.detsim.benchmarks.madsim;

import dev.detsim.Node;
import dev.detsim.Sim;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs five nodes, each of which calls every other node 1,000 times over TCP, with a pause of 100 ms after each call.
 * A request is a number, and its reply is the sum of the connection's requests so far.
 */
final class Rpc {
    private static final int NODES = 5;
    private static final int CALLS = 1_000;
    private static final int PORT = 7000;
    private static final Duration PAUSE = Duration.ofMillis(100);

    int run(Sim sim) throws Exception {
        List<Node> nodes = sim.nodes("node", NODES);
        for (Node node : nodes) {
            node.main(Rpc::serve).start().awaitPort(PORT, Duration.ofMinutes(1));
        }
        try (var executor = Executors.newCachedThreadPool()) {
            var clients = new ArrayList<Future<Integer>>();
            for (Node caller : nodes) {
                for (Node peer : nodes) {
                    if (!peer.equals(caller)) {
                        clients.add(executor.submit(() -> caller.call(() -> callRepeatedly(peer.address()))));
                    }
                }
            }
            int calls = 0;
            for (var client : clients) {
                calls += client.get();
            }
            return calls;
        }
    }

    private static int callRepeatedly(InetAddress peer) throws IOException, InterruptedException {
        try (var socket = new Socket(peer, PORT)) {
            socket.setTcpNoDelay(true);
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            for (long request = 1; request <= CALLS; request++) {
                out.writeLong(request);
                out.flush();
                if (in.readLong() != request * (request + 1) / 2) {
                    throw new AssertionError("the reply to request [" + request + "] is wrong");
                }
                Thread.sleep(PAUSE);
            }
        }
        return CALLS;
    }

    private static void serve() throws IOException {
        try (var listener = new ServerSocket(PORT)) {
            while (true) {
                Socket socket = listener.accept();
                Thread.ofPlatform().start(() -> answer(socket));
            }
        }
    }

    private static void answer(Socket socket) {
        try (socket) {
            socket.setTcpNoDelay(true);
            var in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
            var out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            long sum = 0;
            while (true) {
                sum += in.readLong();
                out.writeLong(sum);
                out.flush();
            }
        } catch (EOFException _) {
            // The client has made all its calls.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
