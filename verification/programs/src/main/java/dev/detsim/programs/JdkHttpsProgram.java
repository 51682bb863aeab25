package dev.detsim.programs;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** TLS: the JDK's HTTP server and new client, which stand on {@code SSLEngine}, and its old client, on {@code SSLSocket}. */
public final class JdkHttpsProgram implements Service {
    private static final int PORT = 8443;
    private static final Duration PATIENCE = Duration.ofSeconds(1);
    /** Of the file with the key that all servers have, and with its certificate. */
    private static final char[] PASSWORD = "secret".toCharArray();

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws IOException, GeneralSecurityException {
        HttpsServer server = HttpsServer.create(new InetSocketAddress(machine.host(), PORT), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(tls()));
        server.createContext("/", JdkHttpProgram::square);
        server.start();
        return () -> server.stop(0);
    }

    private static SSLContext tls() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (InputStream file = JdkHttpsProgram.class.getResourceAsStream("server.p12")) {
            store.load(file, PASSWORD);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, PASSWORD);
        TrustManagerFactory trusted = TrustManagerFactory.getInstance("PKIX");
        trusted.init(store);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(keys.getKeyManagers(), trusted.getTrustManagers(), null);
        return context;
    }

    @Override
    public Client connect(List<String> hosts) throws IOException, GeneralSecurityException {
        SSLContext tls = tls();
        return new Caller(tls, HttpClient.newBuilder().sslContext(tls).connectTimeout(PATIENCE).build(), hosts);
    }

    private record Caller(SSLContext tls, HttpClient client, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws IOException, InterruptedException {
            String host = Service.turn(hosts, question);
            URI uri = URI.create("https://" + host + ":" + PORT + "/" + question);
            return question / 2 % 2 == 0 ? byEngine(uri) : bySocket(uri);
        }

        private String byEngine(URI uri) throws IOException, InterruptedException {
            return client.send(HttpRequest.newBuilder(uri).timeout(PATIENCE).build(), BodyHandlers.ofString()).body();
        }

        private String bySocket(URI uri) throws IOException {
            HttpsURLConnection connection = (HttpsURLConnection) uri.toURL().openConnection();
            connection.setSSLSocketFactory(tls.getSocketFactory());
            connection.setHostnameVerifier((name, session) -> true);
            connection.setConnectTimeout((int) PATIENCE.toMillis());
            connection.setReadTimeout((int) PATIENCE.toMillis());
            try (InputStream body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.US_ASCII);
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }
}
