package dev.detsim.tests.environment;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.nio.channels.DatagramChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.Pipe;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A program that opens files of each kind until it may not, and goes on when it has closed one. */
final class TooManyFiles {
    private final List<String> told = new ArrayList<>();
    private final Path file;

    private TooManyFiles(Path file) {
        this.file = file;
    }

    /** Opens one more. */
    private interface Opening {
        Closeable open() throws IOException;
    }

    public static void main(String[] args) throws IOException {
        told().forEach(System.out::println);
    }

    /** What it gets to hear, and whether it can open another one afterwards. */
    static List<String> told() throws IOException {
        Path directory = Files.createTempDirectory("many");
        TooManyFiles program = new TooManyFiles(Files.createFile(directory.resolve("file")));
        program.openAll();
        Files.delete(program.file);
        Files.delete(directory);
        return program.told;
    }

    @SuppressWarnings("StreamResourceLeak") // who opens them closes them
    private void openAll() throws IOException {
        exhaust("stream", () -> new FileInputStream(file.toFile()));
        exhaust("random access", () -> new RandomAccessFile(file.toFile(), "r"));
        exhaust("channel", () -> FileChannel.open(file));
        exhaust("directory", () -> Files.newDirectoryStream(file.getParent()));
        exhaust("server", () -> new ServerSocket(0));
        exhaust("datagrams", DatagramSocket::new);
        exhaust("socket channel", SocketChannel::open);
        exhaust("datagram channel", DatagramChannel::open);
        exhaust("Unix socket", () -> SocketChannel.open(StandardProtocolFamily.UNIX));
        exhaust("selector", Selector::open);
        exhaust("pipe", TooManyFiles::pipe);
        try (var server = new ServerSocket(0)) {
            accept("accept", server.getLocalPort(), server::accept);
        }
        try (var server = ServerSocketChannel.open().bind(null)) {
            accept("channel's accept", server.socket().getLocalPort(), server::accept);
        }
    }

    private static Closeable pipe() throws IOException {
        Pipe pipe = Pipe.open();
        return () -> {
            pipe.source().close();
            pipe.sink().close();
        };
    }

    private void exhaust(String kind, Opening opening) throws IOException {
        opening.open().close(); // loads the classes, which takes files, too
        Deque<Closeable> open = fill(kind, opening);
        open.pop().close();
        open.push(opening.open());
        closeAll(open);
    }

    private Deque<Closeable> fill(String kind, Opening opening) {
        Deque<Closeable> open = new ArrayDeque<>();
        while (true) {
            try {
                open.push(opening.open());
            } catch (IOException e) {
                told.add(kind + ": " + e.toString().replace(file.toString(), "FILE")
                        .replace(String.valueOf(file.getParent()), "DIRECTORY"));
                return open;
            }
        }
    }

    /** The client has the last place; its connection waits until there is one for the other end. */
    private void accept(String kind, int port, Opening accepting) throws IOException {
        Deque<Closeable> open = fill(kind + ", before", () -> new FileInputStream(file.toFile()));
        open.pop().close();
        open.push(new Socket("localhost", port));
        open.addAll(fill(kind, accepting));
        open.removeLast().close();
        open.push(accepting.open());
        closeAll(open);
    }

    private static void closeAll(Deque<Closeable> open) throws IOException {
        for (Closeable each : open) {
            each.close();
        }
    }
}
