package dev.detsim.tests.bugs.flaky;

import dev.detsim.tests.bugs.Crew;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;

/** Looks for a free port, and opens its server there a little later: a test beside it may have found the same. */
final class FreePort {
    private FreePort() {
    }

    static void flaky() throws Exception {
        Crew.run(() -> serve(find()), () -> serve(find()));
    }

    static void steady() throws Exception {
        Crew.run(() -> serve(0), () -> serve(0));
    }

    private static int find() throws IOException {
        for (int port = 24_000;; port++) {
            try (var _ = new ServerSocket(port)) {
                return port;
            } catch (BindException taken) {
                // The next one, then.
            }
        }
    }

    private static void serve(int port) throws Exception {
        try (var _ = new ServerSocket(port)) {
            Thread.sleep(5);
        }
    }
}
