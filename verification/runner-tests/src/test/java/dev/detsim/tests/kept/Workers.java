package dev.detsim.tests.kept;

import dev.detsim.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/**
 * Starts the threads of the programs in this package. Earlier builds of detsim saved the plans in {@code kept/plans} for these programs. Do
 * not change their code, because the plans name and count its operations.
 */
final class Workers {
    static final int REQUESTS = 4_000;
    private static final int SERVERS = 4;

    private Workers() {
    }

    /** Runs each task in its own thread, and waits for all of them. */
    static void run(Node.Main... tasks) throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (Node.Main task : tasks) {
            threads.add(Thread.ofPlatform().name("worker-" + threads.size()).start(() -> runUnchecked(task)));
        }
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static void runUnchecked(Node.Main task) {
        try {
            task.run();
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Serves {@link #REQUESTS} requests on four threads, and passes the handler each request's number, starting from 1. */
    static void serve(IntConsumer handler) throws InterruptedException {
        var served = new AtomicInteger();
        var statistics = new AtomicInteger();
        Node.Main server = () -> {
            for (int i = 0; i < REQUESTS / SERVERS; i++) {
                for (int k = 0; k < 8; k++) {
                    statistics.incrementAndGet();
                }
                handler.accept(served.incrementAndGet());
                LockSupport.parkNanos(50_000);
            }
        };
        run(server, server, server, server);
    }

    static void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise);
        }
    }
}
