package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** What the JDK's HTTP/2 client does when a server says that it will go away (RFC 9113, 6.8), with a server of a few frames. */
class Http2TwinsTest {
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int GO_AWAY = 7;
    private static final int END_STREAM_AND_HEADERS = 5;
    /** ":status: 200" in HPACK's static table (RFC 7541, appendix A). */
    private static final byte[] OK = {(byte) 0x88};
    private static final int PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".length();

    /**
     * Answers the request that asks for HTTP/2, which is stream 1. On its first connection it then refuses the next stream: it goes
     * away, and says which one was the last that it has looked at.
     */
    private static final class Server implements AutoCloseable {
        private final ServerSocket socket = Pair.listening();
        private final int lastStream;
        private final List<String> heads = Collections.synchronizedList(new ArrayList<>());

        Server(int lastStream) throws IOException {
            this.lastStream = lastStream;
            Thread.ofPlatform().daemon().start(this::serve);
        }

        URI uri() {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort() + "/");
        }

        private void serve() {
            while (!socket.isClosed()) {
                try {
                    Socket client = socket.accept();
                    Thread.ofPlatform().daemon().start(() -> talk(client));
                } catch (IOException e) {
                    // the server is closed
                }
            }
        }

        /** Who goes away says so, ends its side, and reads on until the client has understood. */
        private void talk(Socket client) {
            try (client) {
                DataInputStream in = new DataInputStream(client.getInputStream());
                answer(in, new DataOutputStream(client.getOutputStream()));
                Channels.letItWait();
                client.shutdownOutput();
                in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException | InterruptedException e) {
                // the client is gone
            }
        }

        private void answer(DataInputStream in, DataOutputStream out) throws IOException {
            String head = head(in);
            heads.add(head.substring(0, head.indexOf(' ')));
            in.skipNBytes(head.contains("Content-Length: 1\r\n") ? 1 : 0);
            out.writeBytes("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n");
            in.skipNBytes(PREFACE);
            frame(out, SETTINGS, 0, 0, new byte[0]);
            frame(out, HEADERS, END_STREAM_AND_HEADERS, 1, OK);
            awaitHeaders(in);
            frame(out, GO_AWAY, 0, 0, new byte[] {0, 0, 0, (byte) lastStream, 0, 0, 0, 0});
        }

        private static String head(DataInputStream in) throws IOException {
            StringBuilder head = new StringBuilder();
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            return head.toString();
        }

        /** Reads frames up to the head of the next request and its end. */
        private static void awaitHeaders(DataInputStream in) throws IOException {
            int type;
            do {
                int lengthAndType = in.readInt();
                type = lengthAndType & 0xff;
                in.skipNBytes(5 + (lengthAndType >>> 8));
            } while (type != HEADERS);
        }

        private static void frame(DataOutputStream out, int type, int flags, int stream, byte[] payload)
                throws IOException {
            out.writeInt(payload.length << 8 | type);
            out.writeByte(flags);
            out.writeInt(stream);
            out.write(payload);
            out.flush();
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static String send(HttpClient client, HttpRequest request) {
        return of(() -> {
            var response = client.send(request, BodyHandlers.ofString());
            return response.version() + " " + response.statusCode();
        });
    }

    private static void askTwice(Seen seen, int lastStream, boolean posts) throws IOException {
        try (Server server = new Server(lastStream); HttpClient client = HttpClient.newHttpClient()) {
            HttpRequest get = HttpRequest.newBuilder(server.uri()).build();
            HttpRequest post = HttpRequest.newBuilder(server.uri()).POST(BodyPublishers.ofString("x")).build();
            seen.answer(send(client, get));
            seen.answer(send(client, posts ? post : get) + " " + server.heads);
        }
    }

    @TwinTest(seeds = 5)
    void whatTheServerHasNotLookedAtIsSentAgain(Seen seen) throws Exception {
        askTwice(seen, 1, false);
        askTwice(seen, 1, true);
    }

    @TwinTest(seeds = 5)
    void whatTheServerMayHaveDoneFails(Seen seen) throws Exception {
        askTwice(seen, 3, false);
        askTwice(seen, 3, true);
    }
}
