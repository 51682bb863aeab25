package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.letItWait;
import static dev.detsim.tests.net.Channels.of;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Tag;

/** TLS sockets of the JDK over connections that end in other ways than they should. */
@Tag("slow")
class TlsTwinsTest {
    /** The key of {@code localhost} and its own certificate, made by keytool for these tests. */
    private static final char[] PASSWORD = "changeit".toCharArray();

    /** Both ends trust the certificate. */
    private static SSLContext context() throws Exception {
        KeyStore keys = KeyStore.getInstance("PKCS12");
        try (InputStream file = TlsTwinsTest.class.getResourceAsStream("localhost.p12")) {
            keys.load(file, PASSWORD);
        }
        KeyManagerFactory own = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        own.init(keys, PASSWORD);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trusted.init(keys);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }

    /** TLS over a connection, whose sockets can be closed beneath it. */
    private record Ends(Pair under, SSLSocket client, SSLSocket server) {
        static Ends over(Pair pair) throws Exception {
            return over(pair, context());
        }

        static Ends over(Pair pair, SSLContext context) throws Exception {
            SSLSocket client = (SSLSocket) context.getSocketFactory().createSocket(pair.here, "localhost", 1, true);
            SSLSocket server = (SSLSocket) context.getSocketFactory().createSocket(pair.there, "localhost", 1, true);
            server.setUseClientMode(false);
            return new Ends(pair, client, server);
        }

        /** The server echoes one byte. */
        Ends talking(Seen seen) throws Exception {
            Other echo = Other.does(() -> server.getOutputStream().write(server.getInputStream().read()));
            client.getOutputStream().write(42);
            seen.answer(client.getInputStream().read() + " " + client.getSession().getProtocol());
            echo.join();
            return this;
        }
    }

    private static String read(Socket socket) {
        return of(() -> socket.getInputStream().read());
    }

    @TwinTest(seeds = 2)
    void bytesGoBothWaysAndClosingIsTold(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair).talking(seen);
            ends.server.close();
            seen.answer(read(ends.client));
        }
    }

    @TwinTest(seeds = 2)
    void anEndWithoutGoodbyeIsAnEnd(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair).talking(seen);
            ends.under.there.shutdownOutput();
            letItWait();
            seen.answer(read(ends.client));
        }
    }

    @TwinTest(seeds = 2)
    void aResetIsAReset(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair).talking(seen);
            ends.under.there.setSoLinger(true, 0);
            ends.under.there.close();
            letItWait();
            seen.answer(read(ends.client) + " " + ends.client.isClosed());
        }
    }

    @TwinTest(seeds = 2)
    void handshakesThatAreCutShort(Seen seen) throws Exception {
        for (boolean reset : new boolean[] {false, true}) {
            try (Pair pair = Pair.connected()) {
                Ends ends = Ends.over(pair);
                Other hangUp = Other.does(() -> {
                    InputStream in = pair.there.getInputStream();
                    in.read();
                    letItWait();
                    in.skipNBytes(in.available());
                    pair.there.setSoLinger(reset, 0);
                    pair.there.close();
                });
                seen.answer(of(() -> {
                    ends.client.startHandshake();
                    return "shaken";
                }));
                hangUp.join();
            }
        }
    }

    @TwinTest(seeds = 2)
    void oneHalfMayEndBeforeTheOther(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair).talking(seen);
            ends.client.shutdownOutput();
            seen.answer(read(ends.server));
            ends.server.getOutputStream().write(7);
            seen.answer(read(ends.client));
            ends.server.close();
            seen.answer(read(ends.client) + ", " + read(ends.client));
            seen.answer(of(() -> {
                ends.client.getOutputStream().write(1);
                return "written";
            }));
        }
    }

    @TwinTest(seeds = 2)
    void aReadThatTimedOutCanBeRepeated(Seen seen) throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair).talking(seen);
            ends.client.setSoTimeout(50);
            seen.answer(read(ends.client));
            ends.server.getOutputStream().write(7);
            ends.client.setSoTimeout(10_000);
            seen.answer(read(ends.client));
        }
    }

    @TwinTest(seeds = 2)
    void enginesSayWhatTheyMiss(Seen seen) throws Exception {
        SSLEngine engine = context().createSSLEngine();
        engine.setUseClientMode(true);
        engine.beginHandshake();
        ByteBuffer out = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        seen.answer(engine.wrap(ByteBuffer.allocate(0), out).getHandshakeStatus());
        for (int i = 0; i < 2; i++) {
            seen.answer(of(() -> {
                engine.closeInbound();
                return "closed";
            }) + " " + engine.isInboundDone());
        }
        engine.closeOutbound();
        seen.answer(engine.getHandshakeStatus() + " " + engine.wrap(ByteBuffer.allocate(0), out.clear()).getStatus());
    }

    /** Makes a connection, and says whether it goes on with an earlier session; the client reads the answer, or hangs up before. */
    private static String connect(SSLContext context, String protocol, boolean reads, List<Long> earlier)
            throws Exception {
        try (Pair pair = Pair.connected()) {
            Ends ends = Ends.over(pair, context);
            ends.client.setEnabledProtocols(new String[] {protocol});
            Other server = Other.does(() -> {
                ends.server.getOutputStream().write(ends.server.getInputStream().read());
                letItWait();
            });
            ends.client.getOutputStream().write(42);
            if (reads) {
                ends.client.getInputStream().read();
            }
            server.join();
            long created = ends.client.getSession().getCreationTime();
            boolean resumed = earlier.contains(created);
            earlier.add(created);
            return resumed ? "resumed" : "new";
        }
    }

    /** A ticket of TLS 1.3 is taken by a read, and serves once; a session of TLS 1.2 serves again and again. */
    @TwinTest(seeds = 2)
    void sessionsAreResumed(Seen seen) throws Exception {
        for (String protocol : new String[] {"TLSv1.3", "TLSv1.2"}) {
            for (boolean reads : new boolean[] {true, false}) {
                SSLContext context = context();
                List<Long> earlier = new ArrayList<>();
                for (int i = 0; i < 3; i++) {
                    seen.answer(protocol + " " + reads + " " + connect(context, protocol, reads, earlier));
                }
            }
        }
    }

    /** Each answer ends its connection, so that the next request needs another one, and another handshake. */
    @TwinTest(seeds = 2)
    void theHttpClientResumesSessions(Seen seen) throws Exception {
        SSLContext context = context();
        HttpsServer server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(context));
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Connection", "close");
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
        URI uri = URI.create("https://localhost:" + server.getAddress().getPort() + "/");
        try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
            Set<Long> sessions = new HashSet<>();
            for (int i = 0; i < 3; i++) {
                var response = client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding());
                sessions.add(response.sslSession().orElseThrow().getCreationTime());
                letItWait();
            }
            seen.answer(sessions.size());
        } finally {
            server.stop(0);
        }
    }
}
