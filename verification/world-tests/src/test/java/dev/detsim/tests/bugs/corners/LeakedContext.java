package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** A task leaves its user in a thread of the pool: whoever runs there next is taken for that user. */
final class LeakedContext {
    private final ThreadLocal<String> user = new ThreadLocal<>();

    static void wrong() throws Exception {
        var server = new LeakedContext();
        server.run(() -> server.user.set("root"));
    }

    static void right() throws Exception {
        var server = new LeakedContext();
        server.run(() -> {
            server.user.set("root");
            server.user.remove();
        });
    }

    private void run(Runnable ofRoot) throws Exception {
        try (ExecutorService pool = Executors.newCachedThreadPool()) {
            pool.submit(ofRoot);
            Future<String> guest = pool.submit(user::get);
            Crew.check(guest.get() == null, "a guest is root");
        }
    }
}
