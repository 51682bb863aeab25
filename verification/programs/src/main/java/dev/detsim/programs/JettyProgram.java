package dev.detsim.programs;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import okhttp3.OkHttpClient;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.core5.http.io.entity.EntityUtils;
import org.apache.hc.core5.util.Timeout;
import org.eclipse.jetty.http2.server.HTTP2CServerConnectionFactory;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;

/** Jetty with HTTP/1.1 and HTTP/2, asked by OkHttp, Apache's HttpClient and the JDK's in turn. */
public final class JettyProgram implements Service {
    private static final int PORT = 8082;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws Exception {
        Server server = new Server();
        HttpConfiguration http = new HttpConfiguration();
        ServerConnector connector =
                new ServerConnector(server, new HttpConnectionFactory(http), new HTTP2CServerConnectionFactory(http));
        connector.setHost(machine.host());
        connector.setPort(PORT);
        server.addConnector(connector);
        server.setHandler(new Square());
        server.start();
        return server::stop;
    }

    private static final class Square extends Handler.Abstract {
        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            long number = Long.parseLong(Request.getPathInContext(request).substring(1));
            Content.Sink.write(response, true, request.getConnectionMetaData().getHttpVersion() + " " + number * number,
                    callback);
            return true;
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        List<Client> clients = List.of(new Ok(hosts), new Apache(hosts), new Jdk(hosts));
        return new Client() {
            @Override
            public String ask(long question) throws Exception {
                return clients.get((int) (question % clients.size())).ask(question);
            }

            @Override
            public void close() throws IOException {
                for (Client client : clients) {
                    client.close();
                }
            }
        };
    }

    private static String uri(List<String> hosts, long question) {
        return "http://" + Service.turn(hosts, question) + ":" + PORT + "/" + question;
    }

    private record Ok(OkHttpClient client, List<String> hosts) implements Client {
        Ok(List<String> hosts) {
            this(new OkHttpClient.Builder().callTimeout(PATIENCE).build(), hosts);
        }

        @Override
        public String ask(long question) throws IOException {
            var request = new okhttp3.Request.Builder().url(uri(hosts, question)).build();
            try (var response = client.newCall(request).execute()) {
                return response.body().string();
            }
        }

        @Override
        public void close() {
            client.dispatcher().executorService().shutdown();
            client.connectionPool().evictAll();
        }
    }

    private record Apache(CloseableHttpClient client, List<String> hosts) implements Client {
        Apache(List<String> hosts) {
            this(HttpClients.custom()
                    .setConnectionManager(PoolingHttpClientConnectionManagerBuilder.create()
                            .setDefaultConnectionConfig(ConnectionConfig.custom()
                                    .setConnectTimeout(Timeout.of(PATIENCE)).setSocketTimeout(Timeout.of(PATIENCE))
                                    .build())
                            .build())
                    .disableAutomaticRetries().build(), hosts);
        }

        @Override
        public String ask(long question) throws IOException {
            return client.execute(new HttpGet(uri(hosts, question)),
                    response -> EntityUtils.toString(response.getEntity()));
        }

        @Override
        public void close() throws IOException {
            client.close();
        }
    }

    /** Changes to HTTP/2. */
    private record Jdk(HttpClient client, List<String> hosts) implements Client {
        Jdk(List<String> hosts) {
            this(HttpClient.newBuilder().connectTimeout(PATIENCE).build(), hosts);
        }

        @Override
        public String ask(long question) throws IOException, InterruptedException {
            HttpRequest request = HttpRequest.newBuilder(URI.create(uri(hosts, question))).timeout(PATIENCE).build();
            return client.send(request, BodyHandlers.ofString()).body();
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
