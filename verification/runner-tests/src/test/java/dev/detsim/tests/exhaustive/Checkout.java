package dev.detsim.tests.exhaustive;

import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;

/** Application code that charges a customer over HTTP. Each flaw is one that a single kind of fault reveals. */
record Checkout(URI provider, Transport transport, Flaw flaw) {
    enum Flaw {
        NONE, NO_RETRY, NEW_KEY, NO_TIMEOUT, IGNORES_STATUS, NEW_KEY_AFTER_STATUS
    }

    /** Sends a request, and returns the status. */
    interface Transport {
        int post(URI target, Duration timeout) throws IOException, InterruptedException;
    }

    void charge(String order) throws IOException, InterruptedException {
        for (String key = order;; Thread.sleep(100)) {
            try {
                int status = transport.post(provider.resolve("/" + key),
                        Duration.ofSeconds(flaw == Flaw.NO_TIMEOUT ? 10_000 : 5));
                if (status == 204 || flaw == Flaw.IGNORES_STATUS) {
                    return;
                }
                key += flaw == Flaw.NEW_KEY_AFTER_STATUS ? "x" : "";
            } catch (IOException e) {
                if (flaw == Flaw.NO_RETRY) {
                    throw e;
                }
                key += flaw == Flaw.NEW_KEY ? "x" : "";
            }
        }
    }

    /** Returns a handler that charges for each request. */
    HttpHandler handler() {
        return exchange -> {
            try (exchange) {
                charge("order");
                exchange.sendResponseHeaders(204, -1);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        };
    }
}
