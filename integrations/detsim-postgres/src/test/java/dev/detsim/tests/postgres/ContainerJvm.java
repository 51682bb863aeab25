package dev.detsim.tests.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.detsim.tests.jvm.AnotherJvm;
import dev.detsim.tests.jvm.ProcessResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * A run of test classes in another JVM, whose Docker is a mock that can start nothing.
 *
 * @param output         what the JVM printed, ending with its failures and totals
 * @param dockerRequests the paths that the mock was asked for
 */
record ContainerJvm(String output, List<String> dockerRequests) {
    static ContainerJvm run(Path home, List<String> options, Class<?>... tests)
            throws IOException, InterruptedException {
        var requests = new CopyOnWriteArrayList<String>();
        var docker = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
        docker.createContext("/", exchange -> answer(exchange, requests));
        docker.start();
        try {
            var builder = AnotherJvm.of(ContainerJvm.class, Stream.of(tests).map(Class::getName).toList())
                    .options("-Duser.home=" + home, "-Ddetsim.all=true", "-Ddetsim.races=off").withOwnOptions()
                    .options(options).builder().directory(home.toFile());
            // The new home hides the user's settings for Testcontainers. It must not hide the agent's cache, which takes seconds to fill.
            builder.environment().putIfAbsent("XDG_CACHE_HOME",
                    Path.of(System.getProperty("user.home"), ".cache").toString());
            builder.environment().put("DOCKER_HOST", "tcp://127.0.0.1:" + docker.getAddress().getPort());
            builder.environment().keySet().removeAll(Set.of("DOCKER_TLS_VERIFY", "DOCKER_CERT_PATH"));
            return new ContainerJvm(ProcessResult.of(builder).output(), requests);
        } finally {
            docker.stop(0);
        }
    }

    /** The answer to {@code info} makes Testcontainers settle on the mock, so that it never looks for a real Docker. */
    private static void answer(HttpExchange exchange, List<String> requests) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            requests.add(path);
            byte[] body = "{\"OSType\":\"linux\",\"MemTotal\":1}".getBytes(UTF_8);
            exchange.sendResponseHeaders(path.endsWith("/info") ? 200 : 500, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    public static void main(String[] tests) {
        var listener = new SummaryGeneratingListener();
        LauncherFactory
                .create().execute(
                        LauncherDiscoveryRequestBuilder.request().filters(EngineFilter.excludeEngines("jqwik"))
                                .selectors(Stream.of(tests).map(DiscoverySelectors::selectClass).toList()).build(),
                        listener);
        var summary = listener.getSummary();
        summary.getFailures().forEach(failure -> System.out
                .println("FAILED " + failure.getTestIdentifier().getDisplayName() + ": " + failure.getException()));
        System.out.println(
                summary.getTestsSucceededCount() + " tests passed, " + summary.getTotalFailureCount() + " failed");
        System.exit(0);
    }
}
