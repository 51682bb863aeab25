package dev.detsim.programs;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Vert.x: an HTTP server that passes questions on over its event bus, and a web client. */
public final class VertxProgram implements Service {
    private static final int PORT = 8083;
    private static final int PATIENCE_MILLIS = 1000;
    private static final String SQUARES = "squares";

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) throws Exception {
        Vertx vertx = Vertx.vertx();
        vertx.eventBus().<Long>consumer(SQUARES, question -> question.reply(question.body() * question.body()));
        done(vertx.createHttpServer().requestHandler(request -> answer(vertx, request)).listen(PORT, machine.host()));
        return () -> done(vertx.close());
    }

    private static void answer(Vertx vertx, HttpServerRequest request) {
        vertx.eventBus().<Long>request(SQUARES, Long.valueOf(request.path().substring(1))).map(Message::body)
                .onSuccess(square -> request.response().end(square.toString()));
    }

    private static <T> T done(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(2 * PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
    }

    @Override
    public Client connect(List<String> hosts) {
        Vertx vertx = Vertx.vertx();
        return new Caller(vertx,
                WebClient.create(vertx, new WebClientOptions().setConnectTimeout(PATIENCE_MILLIS)), hosts);
    }

    private record Caller(Vertx vertx, WebClient client, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws Exception {
            String host = Service.turn(hosts, question);
            return done(client.get(PORT, host, "/" + question).timeout(PATIENCE_MILLIS).send()
                    .map(HttpResponse::bodyAsString));
        }

        @Override
        public void close() {
            vertx.close().toCompletionStage().toCompletableFuture().join();
        }
    }
}
