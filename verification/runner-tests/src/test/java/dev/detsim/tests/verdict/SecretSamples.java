package dev.detsim.tests.verdict;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.sun.net.httpserver.HttpServer;
import dev.detsim.Sim;
import dev.detsim.junit.Simulation;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;

/** Tests that fail while they handle secrets. Every secret contains {@link #CANARY}. */
@SuppressWarnings("SystemOut")
class SecretSamples {
    static final String CANARY = "canary";
    static final String PROPERTY = "shop.db.password";
    /** The system property with the directory of the settings files. */
    static final String FILES = "shop.files";

    private static final class Session {
        private final Map<String, String> sent = new HashMap<>();
        private volatile String accessToken = "canary-first";
        private volatile int fencingToken;
        private char[] passphrase = "canary-phrase".toCharArray();

        void renew() {
            for (int i = 0; i < 3; i++) {
                accessToken = "canary-" + Thread.currentThread().getName() + i;
                next();
            }
        }

        @SuppressWarnings("NonAtomicVolatileUpdate") // This is the bug.
        private void next() {
            fencingToken++;
        }
    }

    @Simulation(seeds = 20)
    void races(Sim sim) throws InterruptedException {
        var session = new Session();
        var other = new Thread(session::renew);
        other.start();
        session.renew();
        other.join();
        session.sent.put("copy", session.accessToken);
        assertEquals(6, session.fencingToken + session.passphrase[0] - session.sent.get("copy").charAt(0));
    }

    @Simulation(seeds = 1)
    void requests(Sim sim) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080), 0);
        server.start();
        try {
            var request = (HttpURLConnection) URI.create("http://localhost:8080/quote?api_key=canary-key&n=1").toURL()
                    .openConnection();
            request.setDoOutput(true);
            request.getOutputStream().write("{\"refreshToken\":\"canary-token\"}".getBytes(UTF_8));
            assertEquals(200, request.getResponseCode());
        } finally {
            server.stop(0);
        }
    }

    /** Each secret comes from another kind of file, and appears without its name. */
    @Simulation(seeds = 20)
    void readsFiles(Sim sim) throws Exception {
        Path home = Path.of(System.getProperty(FILES));
        var settings = new Properties();
        try (var file = Files.newBufferedReader(home.resolve("local.properties"));
                var jar = new URLClassLoader(new URL[] {home.resolve("settings.jar").toUri().toURL()}, null);
                var resource = jar.getResourceAsStream("application.properties")) {
            settings.load(file);
            settings.load(resource);
        }
        Path written = Files.writeString(Path.of("/tmp/.env.local"), "API_KEY='written-" + CANARY + "'");
        var secrets = List.of(settings.getProperty("billing.token"), settings.getProperty("db.password"),
                Files.readAllLines(home.resolve(".env")).getFirst().split("\"", -1)[1],
                Files.readString(written).split("'", -1)[1]);
        var sessions = new ConcurrentHashMap<String, Integer>();
        Runnable login = () -> secrets.forEach(secret -> sessions.put(secret, sessions.getOrDefault(secret, 0) + 1));
        var other = new Thread(login, secrets.getFirst());
        other.start();
        boolean hasRun = sim.operation("log in " + secrets.getLast(), login::run);
        other.join();
        System.out.println("sessions " + sessions.keySet());
        assertFalse(hasRun && sessions.containsValue(1), "lost a login of " + secrets);
    }

    /** A secret equals the name of this method. */
    @Simulation(seeds = 1)
    void stockroom(Sim sim) {
        throw new IllegalStateException("refused stockroom at the door");
    }

    /** The secrets have no digits and no quotes, so they are a part of the failure's identity. */
    @Simulation(seeds = 2)
    void quotesSettings(Sim sim) {
        System.setProperty("mail.secret", "set-in-the-" + CANARY);
        String password = System.getProperty(PROPERTY);
        if (password != null) {
            System.out.printf("logs in with %s%s %s%n", password.substring(0, 7), password.substring(7),
                    System.getProperty("mail.secret"));
            throw new IllegalStateException("rejected " + password + " and " + System.getProperty("mail.secret"),
                    new IOException(password));
        }
    }
}
