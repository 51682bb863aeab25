package dev.detsim.tests.net;

import static dev.detsim.tests.net.Channels.of;

import dev.detsim.tests.twin.Seen;
import dev.detsim.tests.twin.TwinTest;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.atomic.AtomicInteger;

/** How the JDK's HTTP clients take what servers and connections do to them. */
class HttpTwinsTest {
    /** A server that answers each request with these bytes, and closes the connection; it counts requests. */
    private static final class Server implements AutoCloseable {
        private final ServerSocket socket;
        private final String answer;
        private final AtomicInteger requests = new AtomicInteger();

        Server(String answer) throws IOException {
            socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
            this.answer = answer;
            Thread.ofPlatform().daemon().start(this::serve);
        }

        URI uri() {
            return URI.create("http://127.0.0.1:" + socket.getLocalPort() + "/");
        }

        private void serve() {
            while (!socket.isClosed()) {
                try (Socket client = socket.accept()) {
                    skipHead(client);
                    requests.incrementAndGet();
                    client.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
                    client.shutdownOutput();
                    client.getInputStream().transferTo(OutputStream.nullOutputStream());
                } catch (IOException e) {
                    // the client is gone, or the server is closed
                }
            }
        }

        private static void skipHead(Socket client) throws IOException {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            String line = in.readLine();
            while (line != null && !line.isEmpty()) {
                line = in.readLine();
            }
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    private static HttpRequest request(URI uri, String method) {
        return HttpRequest.newBuilder(uri).version(HttpClient.Version.HTTP_1_1)
                .method(method, method.equals("POST") ? BodyPublishers.ofString("x") : BodyPublishers.noBody()).build();
    }

    @TwinTest(seeds = 3)
    void requestsWithoutAnAnswerAreSentAgainIfThatIsHarmless(Seen seen) throws Exception {
        for (String method : new String[] {"GET", "HEAD", "POST", "PUT"}) {
            try (Server server = new Server(""); HttpClient client = HttpClient.newHttpClient()) {
                String end = of(() -> client.send(request(server.uri(), method), BodyHandlers.ofString()));
                seen.answer(method + " " + server.requests + " " + end);
            }
        }
    }

    @TwinTest(seeds = 3)
    void futuresEndOnTheCommonPool(Seen seen) throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                HttpClient client = HttpClient.newHttpClient()) {
            URI uri = URI.create("http://127.0.0.1:" + server.getLocalPort() + "/");
            CompletableFuture<ForkJoinPool> pool = client.sendAsync(request(uri, "GET"), BodyHandlers.discarding())
                    .thenApply(_ -> ForkJoinTask.getPool());
            try (Socket connection = server.accept()) {
                Server.skipHead(connection);
                connection.getOutputStream()
                        .write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                seen.answer(pool.get() == ForkJoinPool.commonPool());
            }
        }
    }

    @TwinTest(seeds = 3)
    void failuresOfTheClient(Seen seen) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient();
                ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Server shortBody = new Server("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nshort")) {
            seen.answer(
                    of(() -> client.send(request(URI.create("http://127.0.0.1:1/"), "GET"), BodyHandlers.ofString())));
            URI uri = URI.create("http://127.0.0.1:" + silent.getLocalPort() + "/");
            seen.answer(of(() -> client.send(HttpRequest.newBuilder(uri).timeout(Duration.ofMillis(100)).build(),
                    BodyHandlers.ofString())));
            seen.answer(of(() -> client.send(request(shortBody.uri(), "GET"), BodyHandlers.ofString())));
        }
    }

    private static String fetch(URI uri, String method) {
        return of(() -> {
            HttpURLConnection connection = (HttpURLConnection) uri.toURL().openConnection();
            connection.setRequestMethod(method);
            if (method.equals("POST")) {
                connection.setDoOutput(true);
                connection.getOutputStream().write(1);
            }
            return connection.getResponseCode() + " " + connection.getInputStream().readAllBytes().length;
        });
    }

    @TwinTest(seeds = 3)
    void urlConnectionsSendTwice(Seen seen) throws Exception {
        for (String method : new String[] {"GET", "POST"}) {
            try (Server server = new Server("")) {
                seen.answer(method + " " + fetch(server.uri(), method) + " " + server.requests);
            }
        }
        try (Server server = new Server("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nshort")) {
            seen.answer(fetch(server.uri(), "GET"));
        }
        try (Server server = new Server("HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok")) {
            seen.answer(fetch(server.uri(), "GET"));
        }
    }
}
