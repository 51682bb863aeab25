package dev.detsim.tests.firstuse;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.Authenticator;
import java.net.CookieManager;
import java.net.HttpURLConnection;
import java.net.IDN;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.UnknownHostException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;

/** The network. */
final class NetFeatures {
    private NetFeatures() {
    }

    static Object addresses() throws Exception {
        String unknown;
        try {
            unknown = InetAddress.getByName("no.such.host").toString();
        } catch (UnknownHostException e) {
            unknown = e.getMessage();
        }
        return InetAddress.getByName("10.1.2.3") + " " + InetAddress.getLoopbackAddress() + unknown
                + InetAddress.getByName("::1") + InetAddress.getLocalHost();
    }

    static Object urls() throws Exception {
        return URI.create("http://user@host:8/a/../b?q#f").normalize().resolve("../c") + " "
                + URI.create("jar:file:/x.jar!/y").toURL().getProtocol() + URLEncoder.encode("ä b",
                        StandardCharsets.UTF_8)
                + URLDecoder.decode("%41", StandardCharsets.UTF_8) + IDN.toASCII("bücher.example");
    }

    static Object sockets() throws Exception {
        try (ServerSocket server = new ServerSocket(0)) {
            Thread peer = new Thread(() -> answer(server, "hello"));
            peer.start();
            try (Socket socket = new Socket(InetAddress.getLocalHost(), server.getLocalPort())) {
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        }
    }

    static Object selectors() throws Exception {
        Pipe pipe = Pipe.open();
        try (Selector selector = Selector.open();
                ServerSocketChannel server = ServerSocketChannel.open().bind(null);
                SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
            client.configureBlocking(false);
            client.register(selector, SelectionKey.OP_READ);
            pipe.source().configureBlocking(false);
            pipe.source().register(selector, SelectionKey.OP_READ);
            server.accept().write(ByteBuffer.wrap(new byte[3]));
            return selector.select() + " " + client.read(ByteBuffer.allocate(5)) + selector.keys();
        } finally {
            pipe.sink().close();
            pipe.source().close();
        }
    }

    static Object httpClient() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write("ok".getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        server.start();
        URI uri = URI.create("http://localhost:" + server.getAddress().getPort() + "/");
        try (HttpClient client = HttpClient.newHttpClient()) {
            return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).body();
        } finally {
            server.stop(0);
        }
    }

    static Object httpUrlConnection() throws Exception {
        try (ServerSocket server = new ServerSocket(0)) {
            new Thread(() -> answer(server, "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok"))
                    .start();
            HttpURLConnection connection = (HttpURLConnection) URI.create("http://"
                    + InetAddress.getLocalHost().getHostAddress() + ":" + server.getLocalPort() + "/").toURL()
                    .openConnection();
            return connection.getResponseCode() + new String(connection.getInputStream().readAllBytes(),
                    StandardCharsets.UTF_8);
        }
    }

    /** An address remembers its host name once it has looked it up. */
    static Object wildcardAddress() throws Exception {
        try (var channel = ServerSocketChannel.open().bind(null)) {
            InetAddress address = channel.socket().getInetAddress();
            return address.toString() + address.getHostName();
        }
    }

    /** The JDK's server logs a warning about a response that must not have a body. */
    static Object warningOfTheJdk() throws Exception {
        Logger.getLogger(""); // Until then, the JDK logs without java.util.logging.
        HttpServer server = HttpServer.create(new InetSocketAddress(0), 0);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, 0);
            exchange.close();
        });
        server.start();
        try {
            return URI.create("http://localhost:" + server.getAddress().getPort() + "/").toURL().openConnection()
                    .getHeaderField(0);
        } finally {
            server.stop(0);
        }
    }

    /** Returns the client's answer to a challenge, which contains a random number. */
    static Object digestAuthentication() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(0), 0);
        server.createContext("/", exchange -> {
            String answer = exchange.getRequestHeaders().getFirst("Authorization");
            exchange.getResponseHeaders().set("WWW-Authenticate",
                    "Digest realm=r, nonce=n, qop=auth, algorithm=SHA-256");
            exchange.getResponseHeaders().set("Answer", String.valueOf(answer));
            exchange.sendResponseHeaders(answer == null ? 401 : 200, -1);
            exchange.close();
        });
        server.start();
        Authenticator.setDefault(new Authenticator() {
            @Override
            protected PasswordAuthentication getPasswordAuthentication() {
                return new PasswordAuthentication("user", "password".toCharArray());
            }
        });
        try {
            String answer = URI.create("http://localhost:" + server.getAddress().getPort() + "/").toURL()
                    .openConnection().getHeaderField("Answer");
            return answer.substring(answer.indexOf("cnonce"));
        } finally {
            server.stop(0);
        }
    }

    static Object loggingHttpClient() throws Exception {
        System.setProperty("jdk.httpclient.HttpClient.log", "requests");
        return httpClient();
    }

    private static void answer(ServerSocket server, String text) {
        try (Socket socket = server.accept()) {
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    static Object cookies() throws Exception {
        CookieManager manager = new CookieManager();
        manager.put(URI.create("http://h/"), Map.of("Set-Cookie", List.of("a=b; Max-Age=100")));
        return manager.getCookieStore().getCookies();
    }
}
