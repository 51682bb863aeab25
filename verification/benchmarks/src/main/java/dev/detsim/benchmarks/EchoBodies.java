package dev.detsim.benchmarks;

import dev.detsim.Node;
import dev.detsim.Sim;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;

/** Round trips of one small message over selectors and datagrams, and between many nodes. */
final class EchoBodies {
    private static final int PORT = 7000;

    private EchoBodies() {
    }

    private interface Body {
        void run() throws IOException;
    }

    private static Thread start(Body body) {
        return Thread.ofPlatform().start(() -> run(body));
    }

    private static void run(Body body) {
        try {
            body.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The client blocks, the server selects. */
    static void selector(int trips) throws IOException, InterruptedException {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            Thread client = start(() -> ask(server, trips));
            try (Selector selector = Selector.open(); SocketChannel accepted = server.accept()) {
                accepted.configureBlocking(false);
                accepted.register(selector, SelectionKey.OP_READ);
                ByteBuffer message = ByteBuffer.allocateDirect(Bodies.MESSAGE);
                while (message != null) {
                    selector.select();
                    selector.selectedKeys().clear();
                    message = answer(accepted, message);
                }
            }
            client.join();
        }
    }

    private static void ask(ServerSocketChannel server, int trips) throws IOException {
        try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
            ByteBuffer message = ByteBuffer.allocateDirect(Bodies.MESSAGE);
            for (int n = 0; n < trips; n++) {
                client.write(message.clear());
                message.clear();
                while (message.hasRemaining()) {
                    client.read(message);
                }
            }
        }
    }

    /** Sends a message back once it is whole; null at the end. */
    private static ByteBuffer answer(SocketChannel client, ByteBuffer message) throws IOException {
        if (client.read(message) < 0) {
            return null;
        }
        if (!message.hasRemaining()) {
            client.write(message.flip());
            message.clear();
        }
        return message;
    }

    /** Two sockets send each other datagrams in turn. */
    static void datagrams(int trips) throws IOException, InterruptedException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (DatagramSocket here = new DatagramSocket(0, loopback);
                DatagramSocket there = new DatagramSocket(0, loopback)) {
            Thread peer = start(() -> {
                DatagramPacket packet = new DatagramPacket(new byte[Bodies.MESSAGE], Bodies.MESSAGE);
                for (int n = 0; n < trips; n++) {
                    there.receive(packet);
                    there.send(packet);
                }
            });
            DatagramPacket packet =
                    new DatagramPacket(new byte[Bodies.MESSAGE], Bodies.MESSAGE, there.getLocalSocketAddress());
            for (int n = 0; n < trips; n++) {
                here.send(packet);
                here.receive(packet);
            }
            peer.join();
        }
    }

    /** Each of {@code count} nodes asks the next, on virtual threads, {@code trips} times between them. */
    static void nodes(Sim sim, int count, int trips) throws InterruptedException {
        List<Node> nodes = sim.nodes("n", count);
        for (int i = 0; i < count; i++) {
            String next = "n" + ((i + 1) % count + 1);
            nodes.get(i).main(() -> serveAndAsk(next, trips / count)).start();
        }
        for (Node node : nodes) {
            while (node.isRunning()) {
                Thread.sleep(100);
            }
        }
    }

    private static void serveAndAsk(String next, int trips) throws IOException, InterruptedException {
        try (ServerSocket server = new ServerSocket(PORT)) {
            Thread echo = Thread.ofVirtual().start(() -> run(() -> {
                try (Socket client = server.accept()) {
                    client.getInputStream().transferTo(client.getOutputStream());
                }
            }));
            Thread.sleep(100);
            Thread asking = Thread.ofVirtual().start(() -> run(() -> ask(next, trips)));
            asking.join();
            echo.join();
        }
    }

    private static void ask(String server, int trips) throws IOException {
        byte[] message = new byte[Bodies.MESSAGE];
        try (Socket socket = new Socket(server, PORT)) {
            socket.setTcpNoDelay(true);
            InputStream in = socket.getInputStream();
            for (int n = 0; n < trips; n++) {
                socket.getOutputStream().write(message);
                in.readNBytes(message, 0, Bodies.MESSAGE);
            }
        }
    }
}
