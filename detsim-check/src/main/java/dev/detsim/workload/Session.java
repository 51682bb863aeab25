package dev.detsim.workload;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The connection of a client, and the thread on the client's node that uses it. The client itself stays in the test's process, so it survives
 * a kill of that node and a call that never returns.
 */
final class Session<C extends WorkloadClient, I, O> {
    /** How often a waiting client looks whether the thread has been killed, in milliseconds. */
    private static final long POLL_MILLIS = 100;

    private final Callable<? extends C> connector;
    private final Recorder<I, O> recorder;
    private final FailedAssertions assertions;
    private final BlockingQueue<Runnable> jobs = new LinkedBlockingQueue<>();
    private @Nullable C connection;
    private @Nullable Thread thread;
    private volatile boolean isEnded;

    /** The end of a task; {@code exception} is null unless it threw or timed out. */
    record Result(boolean isSuccess, @Nullable Exception exception) {
    }

    Session(Callable<? extends C> connector, Recorder<I, O> recorder, FailedAssertions assertions) {
        this.connector = connector;
        this.recorder = recorder;
        this.assertions = assertions;
    }

    /** Starts the thread in the caller's process, and returns this session. */
    Session<C, I, O> start(String name) {
        var started = new Thread(this::serve, name);
        started.setDaemon(true);
        started.start();
        thread = started;
        return this;
    }

    boolean isUsable() {
        return !isEnded && thread != null && thread.isAlive();
    }

    /** Returns the open connection, or null. */
    @Nullable
    C connection() {
        return isUsable() ? connection : null;
    }

    /** Has the thread perform a task, and waits for the result. The session ends if the task times out. */
    Result perform(Task<C, I, O> task, Duration timeout) throws InterruptedException {
        var result = new LinkedBlockingQueue<Result>();
        jobs.add(() -> result.add(performHere(task)));
        for (long left = Math.max(1, timeout.toMillis()); left > 0 && isUsable(); left -= POLL_MILLIS) {
            var done = result.poll(Math.min(left, POLL_MILLIS), TimeUnit.MILLISECONDS);
            if (done != null) {
                return done;
            }
        }
        var cause = isUsable()
                ? new TimeoutException(
                        "[" + task.text() + "] took more than " + timeout.toMillis() + " ms; see Workload.timeout")
                : new IllegalStateException("the client's process ended during [" + task.text() + "]");
        abandon();
        return new Result(false, cause);
    }

    /** Performs a task in the calling thread. */
    Result performHere(Task<C, I, O> task) {
        try {
            var open = connection != null ? connection
                    : Objects.requireNonNull(connector.call(), "the connector returned null: expected a client");
            connection = open;
            return new Result(!isEnded && task.body().run(open, recorder), null);
        } catch (AssertionError e) {
            throw assertions.keep(e);
        } catch (Exception e) {
            assertions.keepAndThrowFrom(e);
            disconnect();
            return new Result(false, e);
        }
    }

    /** Closes the connection, and ends the thread. */
    void close(Duration timeout) throws InterruptedException {
        if (isUsable()) {
            isEnded = true;
            jobs.add(this::disconnect);
            Objects.requireNonNull(thread).join(Math.max(1, timeout.toMillis()));
        }
    }

    /** An operation that the thread still completes is recorded with its result. */
    private void abandon() {
        isEnded = true;
        if (thread != null && thread.isAlive()) {
            recorder.timedOut(thread);
            jobs.add(this::disconnect);
            thread.interrupt();
        }
    }

    private void serve() {
        while (!isEnded) {
            try {
                jobs.take().run();
            } catch (InterruptedException e) {
                // Either the session has ended, or the client library has left the interrupt flag set.
            }
        }
        Thread.interrupted();
        disconnect();
    }

    private void disconnect() {
        var open = connection;
        connection = null;
        try {
            if (open != null) {
                open.close();
            }
        } catch (Exception | AssertionError e) {
            // A broken connection often cannot be closed cleanly, and it is not used again.
            assertions.keepAndThrowFrom(e);
        }
    }
}
