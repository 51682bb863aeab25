package dev.detsim.tests.verdict;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import org.h2.store.fs.FileUtils;
import org.h2.util.NetUtils;

/** The main code of {@link LibraryResourcesTest}. H2's utilities stand for any library. The broken methods have their bugs on purpose. */
final class LibraryPrograms {
    private LibraryPrograms() {
    }

    static void leakSocket(int port, Path file) throws IOException {
        var socket = NetUtils.createSocket("localhost", port, false);
        Files.writeString(file, "connected");
        socket.close();
    }

    static void closeSocket(int port, Path file) throws IOException {
        try (var _ = NetUtils.createSocket("localhost", port, false)) {
            Files.writeString(file, "connected");
        }
    }

    static void leakListener(Path file) throws IOException {
        var listener = NetUtils.createServerSocket(0, false);
        Files.writeString(file, "port " + listener.getLocalPort());
        listener.close();
    }

    static void leakChannel(Path file) throws IOException {
        var channel = FileUtils.open(file.toString(), "rw");
        channel.write(ByteBuffer.allocate(1));
        channel.close();
    }

    /** Opens the connection in the line that fails. */
    static void leakDownload(URI server, Path file) throws IOException {
        Files.copy(server.toURL().openStream(), file);
    }

    static void download(URI server, Path file) throws IOException {
        try (var in = server.toURL().openStream()) {
            Files.copy(in, file);
        }
    }

    /** Reports the errors of its file to a server, and keeps that connection for the next report. */
    static final class Reporter {
        private final Deque<Socket> idle = new ArrayDeque<>();

        void save(int port, Path file) throws IOException {
            try {
                Files.writeString(file, "saved");
            } catch (IOException e) {
                if (idle.isEmpty()) {
                    idle.add(NetUtils.createSocket("localhost", port, false));
                }
                System.getLogger("reporter").log(System.Logger.Level.WARNING, "not saved", e);
            }
        }
    }

    /** Its {@code close} skips the socket if the file cannot be written. */
    static final class Session implements AutoCloseable {
        private final Socket socket;
        private final Path file;

        Session(int port, Path file) throws IOException {
            socket = NetUtils.createSocket("localhost", port, false);
            this.file = file;
        }

        @Override
        public void close() throws IOException {
            Files.writeString(file, "closed");
            socket.close();
        }
    }
}
