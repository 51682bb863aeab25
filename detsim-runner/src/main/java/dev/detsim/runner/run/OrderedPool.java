package dev.detsim.runner.run;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/**
 * Runs numbered tasks in parallel, and returns their results in order. Workers can be only a little ahead of the caller, so that a slow
 * task does not pile up the results of those after it.
 *
 * @param <T> the result of a task
 */
public final class OrderedPool<T> implements AutoCloseable {
    /** Number of tasks that a worker may be ahead. It keeps all cores busy beside a task that takes so many times as long as usual. */
    private static final int AHEAD = 16;

    private final int parallel;
    private final IntFunction<T> task;
    private final ExecutorService workers;
    private final ArrayDeque<Future<Optional<T>>> pending = new ArrayDeque<>();
    private int submitted;
    /** The number of tasks up to the last one that has started. */
    private int started;
    private int count;

    /** Creates a pool for the tasks from 0 to {@code count - 1}. */
    public OrderedPool(int count, int parallel, IntFunction<T> task) {
        this.count = count;
        this.parallel = parallel;
        this.task = task;
        this.workers = Executors.newFixedThreadPool(Math.clamp(count, 1, parallel),
                Thread.ofPlatform().daemon().name("detsim-sweep-", 1).factory());
    }

    /** Submits more tasks, and returns whether there is a result to wait for. Returns false if the caller was interrupted. */
    public synchronized boolean advance() {
        if (Thread.currentThread().isInterrupted()) {
            return false;
        }
        while (submitted < count && pending.size() < (long) parallel * AHEAD) {
            int index = submitted++;
            pending.add(workers.submit(() -> start(index) ? Optional.of(task.apply(index)) : Optional.empty()));
        }
        return submitted - pending.size() < count;
    }

    private synchronized boolean start(int index) {
        started = Math.min(count, Math.max(started, index + 1));
        return index < count;
    }

    /** Drops the tasks after the last one that has started. The results of the others can still be taken. */
    public synchronized void stop() {
        count = started;
    }

    /** Returns the next result; empty after the timeout or an interrupt. Throws what the task has thrown. */
    public Optional<T> next(Duration timeout) {
        try {
            var result = pending.element().get(timeout.toNanos(), TimeUnit.NANOSECONDS);
            var _ = pending.remove();
            return result;
        } catch (TimeoutException notYet) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException unchecked ? unchecked
                    : new IllegalStateException(e.getCause());
        }
    }

    /** Waits for the tasks that have started, because a simulation cannot be abandoned. */
    @Override
    public void close() {
        stop();
        workers.close();
    }
}
