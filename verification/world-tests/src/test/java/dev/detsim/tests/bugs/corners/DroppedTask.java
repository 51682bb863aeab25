package dev.detsim.tests.bugs.corners;

import dev.detsim.tests.bugs.Crew;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;

/** A pool is shut down at once: nobody tells those who wait for a task that had not begun. */
final class DroppedTask {
    private final ExecutorService pool = Executors.newSingleThreadExecutor();

    static void wrong() throws Exception {
        var server = new DroppedTask();
        Crew.run(server::ask, server::ask, server.pool::shutdownNow);
    }

    static void right() throws Exception {
        var server = new DroppedTask();
        Crew.run(server::ask, server::ask,
                () -> server.pool.shutdownNow().forEach(task -> ((Future<?>) task).cancel(false)));
    }

    private void ask() throws Exception {
        try {
            pool.submit(() -> 1).get();
        } catch (RejectedExecutionException | CancellationException e) {
            // the server has ended
        }
    }
}
