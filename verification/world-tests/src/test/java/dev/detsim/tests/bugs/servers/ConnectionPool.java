package dev.detsim.tests.bugs.servers;

import dev.detsim.tests.bugs.Crew;
import java.util.List;
import java.util.stream.Stream;

/** Hands each request to a free connection of a pool. Two requests that look at once find the same one free, and mix. */
class ConnectionPool implements Service {
    private final List<Connection> connections = Stream.generate(Connection::new).limit(4).toList();

    /** To something that keeps what is sent until it is asked for it. */
    static final class Connection {
        volatile boolean busy;
        private volatile String sent = "";

        String exchange(String request) throws InterruptedException {
            sent = request;
            Thread.sleep(1); // until the answer comes
            return sent;
        }
    }

    @Override
    public String answer(String request) throws InterruptedException {
        Connection connection = take();
        try {
            return connection.exchange(request);
        } finally {
            connection.busy = false;
        }
    }

    Connection take() {
        for (Connection connection : connections) {
            if (!connection.busy) {
                connection.busy = true;
                return connection;
            }
        }
        throw new IllegalStateException("more requests than connections");
    }

    /** Looks and takes at once. */
    static final class Right extends ConnectionPool {
        @Override
        synchronized Connection take() {
            return super.take();
        }
    }

    static void use(Client server) throws Exception {
        for (int i = 0; i < 20; i++) {
            Crew.run(() -> expectEcho(server, "a"), () -> expectEcho(server, "b"), () -> expectEcho(server, "c"));
        }
    }

    private static void expectEcho(Client server, String text) throws Exception {
        String answer = server.ask(text);
        Crew.check(answer.equals(text), "asked for " + text + ", got the answer to " + answer);
    }
}
