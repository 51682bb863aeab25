package dev.detsim.programs;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;

/** The JDK's own HTTP client and server. */
public final class JdkHttpProgram implements Service {
    private static final int PORT = 8080;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(machine.host(), PORT), 0);
        server.createContext("/", JdkHttpProgram::square);
        server.start();
        return () -> server.stop(0);
    }

    static void square(HttpExchange exchange) throws IOException {
        try (exchange) {
            long number = Long.parseLong(exchange.getRequestURI().getPath().substring(1));
            byte[] body = Long.toString(number * number).getBytes();
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        return new HttpCaller(HttpClient.newBuilder().connectTimeout(PATIENCE).build(), hosts);
    }

    private record HttpCaller(HttpClient client, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws IOException, InterruptedException {
            String host = Service.turn(hosts, question);
            URI uri = URI.create("http://" + host + ":" + PORT + "/" + question);
            return client.send(HttpRequest.newBuilder(uri).timeout(PATIENCE).build(), BodyHandlers.ofString()).body();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
