package dev.detsim.tests.bugs.flaky;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** A task asks for its own handle, which the test gets only when the task has been handed over. */
final class NotYetAssigned {
    private volatile @Nullable Future<Boolean> task;
    private final CompletableFuture<Future<Boolean>> handle = new CompletableFuture<>();

    static void flaky() throws Exception {
        var test = new NotYetAssigned();
        try (var pool = Executors.newSingleThreadExecutor()) {
            var task = pool.submit(() -> test.task.isCancelled());
            test.task = task;
            assertFalse(task.get());
        }
    }

    static void steady() throws Exception {
        var test = new NotYetAssigned();
        try (var pool = Executors.newSingleThreadExecutor()) {
            var task = pool.submit(() -> test.handle.get().isCancelled());
            test.handle.complete(task);
            assertFalse(task.get());
        }
    }
}
