package dev.detsim.programs;

import io.undertow.Handlers;
import io.undertow.Undertow;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.websockets.core.AbstractReceiveListener;
import io.undertow.websockets.core.BufferedTextMessage;
import io.undertow.websockets.core.WebSocketChannel;
import io.undertow.websockets.core.WebSockets;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Undertow with a handler that may block, and with WebSockets, asked by the JDK's client. */
public final class UndertowProgram implements Service {
    private static final int PORT = 8084;
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    @Override
    public int servers() {
        return 2;
    }

    @Override
    public AutoCloseable serve(Machine machine) {
        Undertow server = Undertow.builder().addHttpListener(PORT, machine.host())
                .setHandler(Handlers.path(new BlockingHandler(UndertowProgram::answer)).addExactPath("/socket",
                        Handlers.websocket((_, channel) -> {
                            channel.getReceiveSetter().set(new Squares());
                            channel.resumeReceives();
                        })))
                .build();
        server.start();
        return server::stop;
    }

    private static void answer(HttpServerExchange exchange) throws IOException {
        byte[] question = exchange.getInputStream().readAllBytes();
        exchange.getOutputStream()
                .write(square(new String(question, StandardCharsets.US_ASCII)).getBytes(StandardCharsets.US_ASCII));
    }

    private static String square(String question) {
        long number = Long.parseLong(question);
        return Long.toString(number * number);
    }

    private static final class Squares extends AbstractReceiveListener {
        @Override
        protected void onFullTextMessage(WebSocketChannel channel, BufferedTextMessage message) {
            WebSockets.sendText(square(message.getData()), channel, null);
        }
    }

    @Override
    public Client connect(List<String> hosts) {
        return new Caller(HttpClient.newBuilder().connectTimeout(PATIENCE).build(), hosts);
    }

    private record Caller(HttpClient client, List<String> hosts) implements Client {
        @Override
        public String ask(long question) throws Exception {
            String server = Service.turn(hosts, question) + ":" + PORT;
            return post(server, question) + " " + overSocket(server, question);
        }

        private String post(String server, long question) throws Exception {
            return client.send(HttpRequest.newBuilder(URI.create("http://" + server)).timeout(PATIENCE)
                    .POST(BodyPublishers.ofString(Long.toString(question))).build(), BodyHandlers.ofString()).body();
        }

        private String overSocket(String server, long question) throws Exception {
            Answer answer = new Answer(new StringBuilder(), new CompletableFuture<>());
            WebSocket socket = client.newWebSocketBuilder().connectTimeout(PATIENCE)
                    .buildAsync(URI.create("ws://" + server + "/socket"), answer)
                    .get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            try {
                socket.sendText(Long.toString(question), true);
                return answer.text().get(PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
            } finally {
                socket.abort();
            }
        }

        @Override
        public void close() {
            client.close();
        }
    }

    /** The first message, which may come in parts. */
    private record Answer(StringBuilder soFar, CompletableFuture<String> text) implements WebSocket.Listener {
        @Override
        public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
            soFar.append(part);
            if (last) {
                text.complete(soFar.toString());
            }
            socket.request(1);
            return null;
        }
    }
}
