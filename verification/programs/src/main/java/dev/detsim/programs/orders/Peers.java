package dev.detsim.programs.orders;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** All machines of the service, as one of them or a customer sees them. */
final class Peers {
    static final int PORT = 8080;
    private static final int OK = 200;
    private static final Duration PATIENCE = Duration.ofMillis(500);
    private final HttpClient http = HttpClient.newBuilder().connectTimeout(PATIENCE).build();
    private final List<String> hosts;

    Peers(List<String> hosts) {
        this.hosts = hosts;
    }

    List<String> hosts() {
        return hosts;
    }

    /** Whether more than half of them say yes. */
    boolean majority(String path, String body) {
        List<CompletableFuture<Boolean>> answers = hosts.stream().map(host -> ask(host, path, body)
                .thenApply(answer -> answer.statusCode() == OK).exceptionally(failure -> false)).toList();
        return answers.stream().filter(CompletableFuture::join).count() > hosts.size() / 2;
    }

    /** What those say who answer; empty if they are no majority. */
    List<String> answersOfMajority(String path) {
        List<String> answers = hosts.stream().map(host -> ask(host, path, "")
                .thenApply(answer -> answer.statusCode() == OK ? answer.body() : null).exceptionally(failure -> null))
                .toList().stream().map(CompletableFuture::join).filter(answer -> answer != null).toList();
        return answers.size() > hosts.size() / 2 ? answers : List.of();
    }

    /** Whether one of them says yes. */
    boolean accepts(String host, String path, String body) {
        return ask(host, path, body).thenApply(answer -> answer.statusCode() == OK).exceptionally(failure -> false)
                .join();
    }

    private CompletableFuture<HttpResponse<String>> ask(String host, String path, String body) {
        URI uri = URI.create("http://" + host + ":" + PORT + path);
        return http.sendAsync(HttpRequest.newBuilder(uri).timeout(PATIENCE)
                .POST(HttpRequest.BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    }
}
