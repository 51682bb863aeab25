package dev.detsim.tests.net;

import static org.assertj.core.api.Assertions.assertThat;

import dev.detsim.Simulator;
import dev.detsim.tests.jvm.AnotherJvm;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The JDK's HTTP client caches the common pool when its class is initialized, which may happen in a simulation. */
@Tag("slow")
class HttpAfterSimulationTest {
    @Test
    void theRealClientUsesTheRealCommonPool() throws Exception {
        var options = Stream.concat(AnotherJvm.agent(), Stream.of("-XX:TieredStopAtLevel=1")).toList();
        assertThat(AnotherJvm.run(options, HttpAfterSimulationTest.class, List.of()).succeeded())
                .containsSubsequence("simulated: true", "real: true");
    }

    public static void main(String[] arguments) throws Exception {
        Simulator.seed(0).run(_ -> System.out.println("simulated: " + completesOnTheCommonPool()));
        System.out.println("real: " + completesOnTheCommonPool());
    }

    private static boolean completesOnTheCommonPool() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getLocalPort() + "/")).build();
            var pool = client.sendAsync(request, BodyHandlers.discarding()).thenApply(_ -> ForkJoinTask.getPool());
            try (var connection = server.accept()) {
                connection.getOutputStream()
                        .write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                return pool.get() == ForkJoinPool.commonPool();
            }
        }
    }
}
