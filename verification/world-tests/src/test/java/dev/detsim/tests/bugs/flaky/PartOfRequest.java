package dev.detsim.tests.bugs.flaky;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.Executors;

/** Takes what one {@code read} brings for the whole request. */
final class PartOfRequest {
    private static final String REQUEST = "GET / HTTP/1.1\r\nHost: localhost\r\n\r\n";

    /** What a server does with the bytes that come. */
    private interface Reader {
        String read(InputStream in) throws IOException;
    }

    private PartOfRequest() {
    }

    static void flaky() throws Exception {
        serve(in -> {
            var buffer = new byte[1024];
            return new String(buffer, 0, in.read(buffer), US_ASCII);
        });
    }

    static void steady() throws Exception {
        serve(in -> new String(in.readNBytes(REQUEST.length()), US_ASCII));
    }

    private static void serve(Reader reader) throws Exception {
        try (var pool = Executors.newSingleThreadExecutor();
                var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var request = pool.submit(() -> {
                try (var socket = server.accept()) {
                    return reader.read(socket.getInputStream());
                }
            });
            try (var client = new Socket(server.getInetAddress(), server.getLocalPort())) {
                for (String line : REQUEST.split("(?<=\n)")) {
                    client.getOutputStream().write(line.getBytes(US_ASCII));
                }
                assertEquals(REQUEST, request.get());
            }
        }
    }
}
